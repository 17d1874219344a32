# Three nodes and an etcd of three members. First create the Secrets greeter-api, greeter-console and greeter-metrics:
# docs/deploy.md has the commands.
# For your own cluster, set the namespace, the image and the patches in a kustomization that has this folder as a base.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: greeter
resources:
  - namespace.yaml
  - certificates.yaml # needs cert-manager
  - etcd.yaml
  - nodes.yaml
  - network.yaml
images:
  - name: greeter
    newName: registry.example.com/greeter # the program in deploy/greeter, or your own
    newTag: "1"
