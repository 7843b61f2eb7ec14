// The meanings of etcd's flags in Chinese, for the search. The English ones are the text of `--help`.

const FIRST_START = "仅首次启动时有效。";
const CORRUPT_CHECK = "领导者比对各成员数据的间隔，不一致就发出 CORRUPT 告警。0s 表示不检查。";
const PROGRESS_NOTIFY = "监听（watch）的进度通知多久发送一次。";
const olderName = (name: string) => `${name} 的旧名称。`;

export const FLAG_MEANINGS_ZH: Readonly<Record<string, string>> = {
  "--name": "成员的名称，在集群内必须唯一。",
  "--data-dir": "成员的数据目录。留空则使用当前目录下的“成员名.etcd”。",

  "--etcd-release":
    "要模拟的 etcd 版本：3.4、3.5、3.6 或 3.7。数据目录会记住它，新加入的成员沿用集群的版本。etcd 没有这个参数。",
  "--wal-dir": "预写日志（WAL）的目录。留空则放在数据目录里。",
  "--snapshot-count": "每应用多少个条目做一次快照。",
  "--heartbeat-interval": "领导者发送心跳的间隔，单位为毫秒。",
  "--election-timeout": "多少毫秒收不到领导者的消息就发起选举，至少是心跳间隔的 5 倍。",
  "--listen-peer-urls": "监听其他成员连接的 URL，以逗号分隔。",
  "--listen-client-urls": "监听客户端连接的 URL，以逗号分隔。",
  "--max-txn-ops": "一个事务最多包含的操作数。",
  "--max-request-bytes": "客户端请求的大小上限，单位为字节。",
  "--max-concurrent-streams": "每个客户端连接最多同时打开的流数；JSON 网关算作一个连接。",
  "--grpc-keepalive-interval": "连接空闲多久后向 gRPC 客户端发送 ping。0s 表示不发送。",
  "--grpc-keepalive-timeout": "等待 ping 响应的时间，超时就关闭连接。",
  "--quota-backend-bytes": "数据库的空间配额，单位为字节，达到后发出告警。0 表示 2 GiB，负数表示不限。",
  "--initial-election-tick-advance": "缩短启动后的第一次选举超时。",
  "--enable-grpc-gateway": "开启 JSON 网关。",
  "--config-file": "YAML 配置文件的路径。指定后，其他参数和环境变量都会被忽略。",
  "--listen-client-http-urls":
    "只处理 HTTP 请求的 URL，以逗号分隔。指定后，--listen-client-urls 只处理 gRPC。",
  "--snapshot-catchup-entries": "快照之前保留多少个条目，供落后的跟随者追赶。",
  "--experimental-snapshot-catchup-entries": olderName("--snapshot-catchup-entries"),
  "--watch-progress-notify-interval": PROGRESS_NOTIFY,
  "--feature-gates":
    "特性开关，写作 NAME=true，以逗号分隔。有效的是 InitialCorruptCheck 和 CompactHashCheck。",
  "--bootstrap-defrag-threshold-megabytes": "如果碎片整理能释放这么多 MB，就在启动时整理。",
  "--experimental-bootstrap-defrag-threshold-megabytes": olderName("--bootstrap-defrag-threshold-megabytes"),

  "--initial-advertise-peer-urls": `其他成员用来访问本成员的 peer URL。${FIRST_START}`,
  "--initial-cluster": `新集群的全部成员，写作“名称=peer URL”，以逗号分隔。${FIRST_START}`,
  "--initial-cluster-state": `new 表示新建集群，existing 表示加入已有集群。${FIRST_START}`,
  "--initial-cluster-token": `参与生成集群和成员的 ID，使令牌不同的集群不会混在一起。${FIRST_START}`,
  "--advertise-client-urls": "客户端用来访问本成员的 URL。",
  "--strict-reconfig-check": "拒绝会导致集群不够法定人数的成员变更。",
  "--max-learners": "集群中学习者数量的上限。所有成员应设为同一个值。",
  "--pre-vote": "正式选举前先进行预投票（etcd 3.5 起默认开启）。",
  "--discovery": `发现服务的 URL，包含令牌。${FIRST_START}`,
  "--discovery-fallback": "集群已满时怎么办：proxy 表示转为代理，exit 表示退出。",
  "--discovery-proxy": "访问发现服务所用的 HTTP 代理。",
  "--discovery-srv": `用 SRV 记录列出成员的 DNS 域名。${FIRST_START}`,
  "--discovery-srv-name": "SRV 记录中服务名的后缀。",
  "--auto-compaction-retention":
    "自动压缩时保留多少历史：5 表示 5 小时，也可以写 5m 或修订版本的个数。0 表示不压缩。",
  "--auto-compaction-mode": "保留历史的计量方式：periodic 按时间，revision 按修订版本。",
  "--enable-v2": "提供 v2 API。Flotilla 模拟 3.4 时始终提供。",
  "--discovery-token": `v3 发现服务的令牌。${FIRST_START}`,
  "--discovery-endpoints": "v3 发现服务的客户端地址，以逗号分隔。",
  "--discovery-dial-timeout": "连接 v3 发现服务的超时时间。",
  "--discovery-request-timeout": "等待 v3 发现服务响应的超时时间。",
  "--discovery-user": "v3 发现服务的用户，写作“用户名”或“用户名:密码”。",
  "--discovery-password": "v3 发现服务用户的密码。",
  "--discovery-cacert": "用于验证 v3 发现服务的 CA 证书。",
  "--discovery-cert": "访问 v3 发现服务所用的客户端证书。",
  "--discovery-key": "--discovery-cert 的私钥。",
  "--discovery-insecure-skip-tls-verify": "不验证 v3 发现服务的证书。仅用于测试。",
  "--v2-deprecation": "v2 API 的弃用阶段。只有 not-yet 阶段还提供它。",
  "--next-cluster-version-compatible": "允许用下一个版本的数据启动，并降低集群的版本。",

  "--log-level": "日志级别：debug、info、warn、error、panic 或 fatal。",
  "--debug": "等同于 --log-level=debug。",
  "--logger": "zap 输出 JSON 行，capnslog 输出文本。",
  "--log-outputs":
    "日志输出到哪里：stderr、stdout 或文件，以逗号分隔。指定文件或多个输出时，会启用 --logger=zap。",
  "--log-output": olderName("--log-outputs"),
  "--log-format": "日志格式：json 或 console。会启用 --logger=zap。",

  "--cert-file": "向客户端出示的服务器证书。",
  "--key-file": "--cert-file 的私钥。",
  "--client-cert-auth": "要求客户端出示证书。开启认证后，证书的通用名（CN）就是用户名。",
  "--trusted-ca-file": "用于验证客户端证书的 CA。指定后，客户端必须出示证书。",
  "--auto-tls": "用自签名证书为客户端提供 TLS。",
  "--client-crl-file": "客户端证书的吊销列表。",
  "--client-cert-allowed-hostname": "客户端证书允许的主机名，以逗号分隔。",
  "--peer-cert-allowed-hostname": "peer 证书允许的主机名，以逗号分隔。",
  "--peer-crl-file": "peer 证书的吊销列表。",
  "--cipher-suites": "允许的 TLS 1.2 密码套件，以逗号分隔。使用其他套件的连接会在握手后关闭。",
  "--peer-cert-file": "成员之间的连接所用的证书。",
  "--peer-key-file": "--peer-cert-file 的私钥。",
  "--peer-client-cert-auth": "要求其他成员出示证书。",
  "--peer-trusted-ca-file": "用于验证 peer 证书的 CA。",
  "--peer-auto-tls": "成员之间用自签名证书启用 TLS。",
  "--peer-cert-allowed-cn": "peer 证书允许的通用名（CN），以逗号分隔。",
  "--cors": "允许哪些来源的网页调用 HTTP API，以逗号分隔。local 表示 localhost 上任意端口的页面。",
  "--host-whitelist":
    "非 TLS 的 HTTP 请求允许的主机名，以逗号分隔。local 表示 IP 地址、私有名称和成员公布的名称。",
  "--tls-min-version": "接受的最低 TLS 版本：TLS1.2 或 TLS1.3。",
  "--tls-max-version": "接受的最高 TLS 版本：TLS1.2 或 TLS1.3。留空表示最新版本。",
  "--self-signed-cert-validity": "自签名证书的有效期，单位为年。",
  "--peer-client-cert-file": "主动连接其他成员时出示的证书。留空则使用 --peer-cert-file。",
  "--peer-client-key-file": "--peer-client-cert-file 的私钥。",

  "--auth-token":
    "认证令牌的类型：simple，或带签名的 jwt,pub-key=FILE,priv-key=FILE,sign-method=RS256,ttl=10m。",
  "--bcrypt-cost": "密码哈希的计算强度，4 到 31。每加一，耗时翻倍。",
  "--auth-token-ttl": "令牌在最后一次使用后多少秒过期。",

  "--metrics": "设为 extensive 时，监控指标还包含 gRPC 调用耗时的直方图。",
  "--listen-metrics-urls": "额外提供监控指标和健康检查的 URL，以逗号分隔。",
  "--corrupt-check-time": CORRUPT_CHECK,
  "--compact-hash-check-time": "CompactHashCheck 特性比对各成员数据的间隔。",
  "--experimental-compact-hash-check-enabled": olderName("CompactHashCheck"),
  "--experimental-compact-hash-check-time": olderName("--compact-hash-check-time"),

  "--proxy": "设为 on 或 readonly 时，不作为成员运行，而是作为指定成员的代理。",
  "--proxy-failure-wait": "端点失败后，代理过多少毫秒再重试它。",
  "--proxy-refresh-interval": "代理刷新端点列表的间隔，单位为毫秒。",
  "--proxy-dial-timeout": "代理的连接超时，单位为毫秒。",
  "--proxy-write-timeout": "代理的写超时，单位为毫秒。",
  "--proxy-read-timeout": "代理的读超时，单位为毫秒。",

  "--experimental-flotilla-trace":
    "在客户端端口的 GET /flotilla/trace 上实时提供投票、消息、计时器和日志的跟踪记录。etcd 没有这个参数。",
  "--experimental-enable-lease-checkpoint": "把长租约的剩余时间写入日志，以免新领导者从头计时。",
  "--experimental-initial-corrupt-check": "提供服务之前先与其他成员比对数据，不一致就停止。",
  "--experimental-corrupt-check-time": CORRUPT_CHECK,
  "--experimental-watch-progress-notify-interval": PROGRESS_NOTIFY,

  "--force-new-cluster": "用本成员的数据，强制建立一个只有它自己的新集群。",
  "--unsafe-no-fsync": "不等待磁盘写完。断电可能丢失已确认的写入。",
};
