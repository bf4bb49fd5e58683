# The operator without Helm: kubectl apply --server-side -k charts/kustomize
# It is the chart with its default values. Customize it with an overlay of your own.
# To remove the operator alone: kubectl delete -f charts/kustomize/operator.yaml. Removing all of this removes the
# CRDs, and with them every KVCluster.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- namespace.yaml
- crds.yaml
- operator.yaml
