"""Blocking tasks on tenure, Celery and Procrastinate, each with three workers on emulated hosts.

Start with `workloads`. `deployment` starts a side, whose application is one of the `*_app` modules.
A workload ends only when each of its tasks has run, so a side that loses one gets no figures.
"""
