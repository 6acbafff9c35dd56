"""The programs that `test_agents.py` runs under monitoring agents."""
