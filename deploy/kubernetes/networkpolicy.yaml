# Only brokers may use the ports between brokers, because whoever reaches them can pose as a broker. The cluster's
# network plugin must support NetworkPolicies.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: barnabas
  labels: { app.kubernetes.io/name: barnabas }
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: barnabas }
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: { app.kubernetes.io/name: barnabas }
      ports:
        - { port: 25520 }
        - { port: 25521 }
    # Everybody may reach these. Add the port of each further listener, and that of the schema registry if you use it.
    - ports:
        - { port: 9092 }
        - { port: 8558 }
