"""Entry point of `python -m bench.demo_sharding`."""

from bench.demo.sharding import main
from bench.harness.processes import run_main

if __name__ == "__main__":
    run_main(main)
