"""One instance of an unchanged program, under `python -m lease acquire` and under `etcdctl lock`.

A *wrapper* is the command that holds the lock and runs the program. The hosts, the record of acts
and the rounds are those of `bench.failover.contest`.
"""
