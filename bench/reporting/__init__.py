"""Result rows, Markdown pages and plots shared by the benchmarks."""
