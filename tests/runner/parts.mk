# The parts of `make release-check`, in their order. Each is a target here or in the Makefile.
# No test runs twice in one environment, and none is left out: see tests/style/test_stages.py.
include Makefile

# These divide the test files among them. To shorten them, add a number.
SIMULATIONS := $(addprefix simulations-,1 2 3)
REAL_TIME := $(addprefix real-time-,1 2 3 4)
ALONE := $(addprefix alone-,1 2)
# The oldest and the newest version in docs/support.md.
POSTGRESQLS := postgresql-14 postgresql-18

# On a fresh clone, the first two also show that they need no more than their own dependencies.
PARTS := demo test check docs test-core test-core-processes slow-style $(SIMULATIONS) \
	$(REAL_TIME) $(ALONE) etcd kubernetes deployment stock-loop test-lowest \
	$(POSTGRESQLS) containers dist

# `test-core-processes` has no option for these programs, so it leaves out their tests.
NOT_IN_CI := slow and not ($(CORE) and not (alone or nginx or typescript or uwsgi))
BESIDE_OTHERS := $(NOT_IN_CI) and not alone
SERVERS := $(WITH_SERVERS) --agents --etcd --kubernetes
PROGRAMS := postgresql pgbouncer pgpool etcd kube-apiserver helm docker-compose iproute2 tini \
	systemd-analyze redis-server chromium nginx promtool node openapi-typescript uwsgi agents
shard = --shard=$(lastword $(subst -, ,$@))/$(words $(1))

.PHONY: parts programs $(PARTS)

parts:
	@echo $(PARTS)

# A failure here ends only the parts that need the program, because pytest refuses to start them.
programs: $(STAMP)
	for each in $(PROGRAMS); do PYTHON=$(BIN)/python $(INSTALL) $$each || true; done

test-core-processes $(REAL_TIME) $(ALONE) etcd kubernetes deployment stock-loop: programs

slow-style: $(STAMP)
	$(BIN)/python -m pytest $(REPORT) -m slow tests/style

$(SIMULATIONS): $(STAMP)
	$(PYTEST) $(REPORT) $(PARALLEL) $(PATIENT) $(call shard,$(SIMULATIONS)) \
	  -m '$(NOT_IN_CI) and virtual_time'

$(REAL_TIME):
	$(PYTEST) $(REPORT) --numprocesses $(WAITING_WORKERS) --dist worksteal $(WITH_SERVERS) --agents \
	  $(PATIENT) $(call shard,$(REAL_TIME)) -m '$(BESIDE_OTHERS) and not virtual_time'

$(ALONE):
	$(PYTEST) $(REPORT) $(SERVERS) $(PATIENT) $(call shard,$(ALONE)) -m alone

etcd:
	$(PYTEST) $(REPORT) --numprocesses $(WORKERS) --dist loadscope $(SERVERS) \
	  -m '$(BESIDE_OTHERS) and etcd and not kubernetes'

kubernetes:
	$(PYTEST) $(REPORT) --numprocesses $(WORKERS) --dist loadfile $(SERVERS) \
	  -m '$(BESIDE_OTHERS) and kubernetes'

deployment:
	$(PYTEST) $(REPORT) $(SERVERS) --deployment -m deployment

stock-loop:
	$(STOCK_LOOP) $(PYTEST) $(REPORT) $(PARALLEL) $(WITH_SERVERS) $(STOCK_LOOP_TESTS)

$(POSTGRESQLS): programs
	initdb=$$($(INSTALL) $(subst -,,$@)) && \
	  POSTGRESQL_BIN=$${initdb%/*} $(PYTEST) $(REPORT) $(CONTRACT_TESTS)

# These tests can write only to /tmp.
containers: $(STAMP)
	folder=$$(mktemp --directory --tmpdir=/tmp) && mkdir -p $(REPORTS) || exit; \
	  $(TEST_CONTAINERS) --junitxml=$$folder/containers.xml; status=$$?; \
	  cp -R $$folder/. $(REPORTS); rm -r $$folder; exit $$status

dist: | $(BIN)/python
	PYTHON=$(BIN)/python .ci/release v$$(sed -n 's/^VERSION = "\(.*\)"$$/\1/p' lease/version.py)
