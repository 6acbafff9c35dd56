# One celery beat among three pods. docs/programs.md explains it.
# The Secret `beat` holds PGPASSWORD and CELERY_BROKER_URL. The claim needs a storage class that
# offers ReadWriteMany.
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: beat}
spec:
  accessModes: [ReadWriteMany]
  resources: {requests: {storage: 1Gi}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: beat}
spec:
  replicas: 3
  selector:
    matchLabels: {app: beat}
  template:
    metadata:
      labels: {app: beat}
    spec:
      securityContext: {fsGroup: 10001}  # lets the image's user write to the volume
      containers:
        - name: beat
          image: YOUR_IMAGE
          command: [python, -m, lease, acquire, "postgresql://app@db.example.com/app", beat, --wait-s, inf, --]
          args: [celery, -A, proj, beat, --schedule, /shared/beat/schedule]
          envFrom:
            - secretRef: {name: beat}
          volumeMounts:
            - {name: schedule, mountPath: /shared/beat}
      volumes:
        - name: schedule
          persistentVolumeClaim: {claimName: beat}
