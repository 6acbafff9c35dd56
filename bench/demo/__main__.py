"""Entry point of `python -m bench.demo`."""

from bench.demo.singleton import main
from bench.harness.processes import run_main

if __name__ == "__main__":
    run_main(main)
