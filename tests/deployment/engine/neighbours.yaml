# The database and the client of a release. `test_node.py` fills in the variables.
database:
  apiVersion: v1
  kind: Pod
  metadata: { name: database, namespace: default }
  spec:
    containers:
      - name: database
        image: postgres:18
        imagePullPolicy: Never
        env:
          - { name: POSTGRES_USER, value: app }
          - { name: POSTGRES_DB, value: app }
          - { name: POSTGRES_PASSWORD, value: secret }
        resources: { requests: { cpu: 250m } }
        readinessProbe: { tcpSocket: { port: 5432 }, periodSeconds: 2, timeoutSeconds: 5 }

load:
  apiVersion: v1
  kind: Pod
  metadata: { name: load, namespace: $namespace }
  spec:
    restartPolicy: Never
    securityContext: { runAsNonRoot: true, fsGroup: 10001, seccompProfile: { type: RuntimeDefault } }
    containers:
      - name: load
        image: localhost/shop:1
        imagePullPolicy: Never
        args: $command
        env:
          - { name: TENURE_CLIENT_KEY, value: /key/client.key }
          - { name: TENURE_CLUSTER_NAME, value: shop }
          - { name: TENURE_SEEDS, value: "$service:25520" }
        resources: { requests: { cpu: 250m } }
        securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
        volumeMounts: [{ name: key, mountPath: /key }]
    volumes:
      - { name: key, secret: { secretName: shop-client-key, defaultMode: 288 } }
