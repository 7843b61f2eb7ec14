// How Kubernetes finds this cluster: kubeadm's configuration, and the flags of an API server that is started
// by hand.

import { shellWord } from "../../base/shell_word.ts";
import { clientCertificateFiles } from "./certificates.ts";
import { endpointsOf, type SetupForm } from "./form.ts";

/** Kubernetes asks for features of etcd 3.5, which Flotilla's members have with this flag. */
const RELEASE_NOTE = "# Start Flotilla's members with --etcd-release 3.5: Kubernetes requires it.\n";

export interface KubernetesFiles {
  /** For `kubeadm init --config`. */
  readonly kubeadm: string;
  readonly apiServer: string;
}

export function kubernetesFiles(form: SetupForm): KubernetesFiles {
  const urls = endpointsOf(form);
  const files = clientCertificateFiles(form);
  const note = form.program === "flotilla" ? RELEASE_NOTE : "";
  const kubeadm = [
    "apiVersion: kubeadm.k8s.io/v1beta4",
    "kind: ClusterConfiguration",
    "etcd:",
    "  external:",
    "    endpoints:",
    ...urls.map((url) => `      - ${JSON.stringify(url)}`),
    ...(files === null ? [] : [
      `    caFile: ${JSON.stringify(files.ca)}`,
      `    certFile: ${JSON.stringify(files.cert)}`,
      `    keyFile: ${JSON.stringify(files.key)}`,
    ]),
    "",
  ].join("\n");
  const flags = [
    `--etcd-servers=${urls.join(",")}`,
    ...(files === null
      ? []
      : [`--etcd-cafile=${files.ca}`, `--etcd-certfile=${files.cert}`, `--etcd-keyfile=${files.key}`]),
  ];
  return {
    kubeadm: note + kubeadm,
    apiServer: `${note}kube-apiserver ${flags.map((flag) => shellWord(flag)).join(" \\\n  ")}\n`,
  };
}
