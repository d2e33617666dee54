# The settings that all brokers share. Id and addresses come from the pod, see statefulset.yaml.
apiVersion: v1
kind: ConfigMap
metadata:
  name: barnabas
data:
  node.conf: |
    barnabas {
      kafka {
        host = "0.0.0.0"
        port = 9092
        advertised-host = ${BARNABAS_CLUSTER_HOST}
        # For clients outside of Kubernetes, give each pod an address, open the port in networkpolicy.yaml,
        # and add a listener with this address:
        #   listeners.outside { host = "0.0.0.0", port = 9094, advertised-host = ..., advertised-port = ... }
      }
      management.port = 8558
      # For HTTPS, mount a secret with tls.crt, tls.key and ca.crt at /etc/barnabas-tls. The certificate needs the
      # names of the seeds below.
      #   management.tls {
      #     certificate = "/etc/barnabas-tls/tls.crt", key = "/etc/barnabas-tls/tls.key"
      #     ca = "/etc/barnabas-tls/ca.crt"
      #   }
      cluster {
        host = ${BARNABAS_CLUSTER_HOST}
        port = 25520
        bind-host = "0.0.0.0"
        # The headless Service gives the pods these names, with every cluster's DNS.
        seeds = [
          "barnabas-0.barnabas-headless:8558"
          "barnabas-1.barnabas-headless:8558"
          "barnabas-2.barnabas-headless:8558"
        ]
        voters = [1, 2, 3]
      }
      replication { port = 25521, bind-host = "0.0.0.0" }
      # Every pod can reach the Kafka port. networkpolicy.yaml keeps them from the ports between brokers. To admit only
      # brokers and clients with certificates, set barnabas.tls and remove the two lines with "insecure".
      kafka.insecure = true
      cluster.insecure = true
      security.exposed = refuse
    }
