# kubectl create namespace barnabas
# kubectl -n barnabas create secret generic barnabas-management --from-literal=password=...
# kubectl apply -n barnabas -k deploy/kubernetes
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - config.yaml
  - services.yaml
  - networkpolicy.yaml
  - poddisruptionbudget.yaml
  - statefulset.yaml
# Push the image of deploy/docker/Dockerfile to a registry that your nodes can reach, and name it here.
images:
  - name: barnabas
    newName: registry.example.org/barnabas
    newTag: 0.4.0-SNAPSHOT
