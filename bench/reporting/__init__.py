"""Benchmark output: metrics, samples and JSON in `report`, Markdown in `pages`, SVG in `plots`."""
