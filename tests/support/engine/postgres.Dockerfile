# A stand-in for postgres:18, with the same variables and data folder.
FROM localhost/debian
ADD postgresql18.tar /usr/local
ENV PATH=/usr/local/bin:/usr/bin PGDATA=/var/lib/postgresql/18/docker
RUN (id postgres || /usr/sbin/useradd --system postgres) \
    && install --directory --owner postgres /var/lib/postgresql
USER postgres
STOPSIGNAL SIGINT
CMD set -e; \
    if [ ! -e $PGDATA/PG_VERSION ]; then \
      echo "$POSTGRES_PASSWORD" >/tmp/password; \
      initdb --username "$POSTGRES_USER" --pwfile /tmp/password --encoding UTF8 --no-locale; \
      echo "CREATE DATABASE $POSTGRES_DB" | postgres --single postgres; \
      echo 'host all all all scram-sha-256' >>$PGDATA/pg_hba.conf; \
    fi; \
    exec postgres -c listen_addresses='*' -c jit=off
