// What an operator should do about each problem.
import type { alerts } from './alerts';
import type { Phrase } from './language';

export const advice: Record<keyof typeof alerts, Phrase> = {
  NodeSilent: [
    'Check the machine and its network, and start the node. If its data is lost, replace it ' +
      'on the Cluster page. Do not stop another member.',
    '请检查该机器及其网络，并启动节点。如果数据已丢失，请在“集群”页替换它。不要再停止其他成员。',
  ],
  NodeNotReady: [
    'Wait if the node is starting or catching up. Otherwise read its warnings and check its ' +
      'links.',
    '如果节点正在启动或追赶数据，请等待。否则请查看它的警告和节点间连接。',
  ],
  NodeJoining: [
    'Start the new node with an empty data directory, and wait until it has caught up.',
    '请用空的数据目录启动新节点，并等待它追上进度。',
  ],
  DiskFull: [
    'Free some disk space, or enlarge the disk. The node then continues by itself.',
    '请释放磁盘空间或扩容，之后节点会自动恢复。',
  ],
  GroupsDamaged: [
    'Check the disk. A cluster member rebuilds the groups by itself. Restore a single node ' +
      'from a backup.',
    '请检查磁盘。集群成员会自动重建这些组，单节点需要从备份恢复。',
  ],
  JindouEventsSlow: [
    'Find the slow handler in the pool. If it is "replicate", check the disk.',
    '请在该池中找出缓慢的处理器。如果是 replicate，请检查磁盘。',
  ],
  JindouHandlerErrors: ['Read the warnings of the node.', '请查看该节点的警告。'],
  JindouQueueFull: [
    'Sort the actors of the pool by their queue, and slow down the senders of the first one.',
    '请按队列长度排序找到该 Actor，并降低发送方的速率。',
  ],
  JindouQueueFilling: [
    'Open the actor with the longest queue to see what it waits for.',
    '请打开队列最长的 Actor，查看它在等待什么。',
  ],
  JindouRateDropped: [
    'Check the network, the proxy and the other nodes.',
    '请检查网络、代理和其他节点。',
  ],
  JindouMemberMissing: [
    'Check the links between the nodes, and bring the member back. Do not stop another ' +
      'member.',
    '请检查节点间的连接，并恢复该成员。不要再停止其他成员。',
  ],
  JindouMemberUnstable: [
    'Check the network of that member, and search its log for restarts.',
    '请检查该成员的网络，并在其日志中查找重启记录。',
  ],
  JindouMemberJobStuck: [
    'Remove the cause that the member list shows, or cancel the change.',
    '请排除成员列表显示的原因，或取消该变更。',
  ],
  JindouNodeLagging: [
    'Check the disk, the network and the CPU of that node.',
    '请检查该节点的磁盘、网络和 CPU。',
  ],
  JindouClockAhead: ['Fix the time synchronisation of that machine.', '请修复该机器的时间同步。'],
  JindouClockOffset: ['Fix the time synchronisation of that machine.', '请修复该机器的时间同步。'],
  JindouGroupsLeaderless: [
    'Make sure that a majority of the members is running and connected.',
    '请确保过半数的成员在运行并互相连通。',
  ],
  JindouReplicasDiffer: [
    'Check the machine that [digest-differs] in the log names, and report a bug.',
    '请检查日志中 [digest-differs] 指出的机器，并报告缺陷。',
  ],
  JindouOptionsDiffer: [
    'Give the option the same value on all members.',
    '请在所有成员上把该配置项设为相同的值。',
  ],
  JindouJwtFetchFailing: [
    'Check the identity provider. [jwt-keys-failed] in the log has the cause.',
    '请检查身份提供方。原因见日志中的 [jwt-keys-failed]。',
  ],
  JindouJwtKeysDiffer: [
    'Give all members the same keys, and send SIGHUP to each of them.',
    '请为所有成员配置相同的密钥，并向每个成员发送 SIGHUP。',
  ],
  JindouCertificateExpiring: [
    'Renew the certificate in the file that the option names.',
    '请更新该配置项所指文件中的证书。',
  ],
  JindouUpgradeNotFinalized: [
    'Finalize the upgrade when you no longer need to go back to the previous release.',
    '确认不再需要回退到上一版本后，请完成升级。',
  ],
  JindouMessagesDamaged: [
    'Check the disk. A cluster member fetches good copies by itself. A single node needs a ' +
      'backup for them.',
    '请检查磁盘。集群成员会自动获取完好的副本，单节点需要借助备份。',
  ],
  JindouDiskHanging: [
    'Read the kernel log with journalctl -k, and check the disk.',
    '请用 journalctl -k 查看内核日志，并检查磁盘。',
  ],
  JindouRetentionHeld: [
    'Look for an absent member, a lagging webhook or a wrong clock.',
    '请检查是否有成员缺席、Webhook 延迟或时钟错误。',
  ],
  JindouBackupMissing: [
    'Check the free space and the permissions of the backup directory.',
    '请检查备份目录的剩余空间和权限。',
  ],
  JindouBackupCommandFailed: [
    'Read the output of the command, and remove the cause. The node runs the command again.',
    '请查看该命令的输出并排除原因。节点会再次运行该命令。',
  ],
  JindouDiskFilling: [
    'Enlarge the disk, or free some space. Old backups and logs may be on the same disk.',
    '请扩容磁盘或释放空间。旧的备份和日志可能也在这块磁盘上。',
  ],
  JindouFilesFull: [
    'Enlarge the disk, or free some space. Uploads then work again.',
    '请扩容磁盘或释放空间。之后上传即可恢复。',
  ],
  JindouFilesMissing: [
    'Check that the disk of files.dir is mounted. Then run jindou-node --restore-files.',
    '请检查 files.dir 所在的磁盘是否已挂载，然后运行 jindou-node --restore-files。',
  ],
  JindouFilesLost: [
    'Check that the disk of files.dir is mounted. jindou-node --check-files lists the files.',
    '请检查 files.dir 所在的磁盘是否已挂载。jindou-node --check-files 会列出这些文件。',
  ],
  JindouFileDeletionOff: [
    'Set files.delete-url, and test it with jindou-node --check-bucket.',
    '请设置 files.delete-url，并用 jindou-node --check-bucket 测试。',
  ],
  JindouFileDeletionPaused: [
    'Resume the deletion, unless another running service uses the same files.',
    '如果没有其他运行中的服务使用同一批文件，请恢复删除。',
  ],
  JindouFileDeletionStuck: [
    'Resume the deletion if it is paused. Otherwise the warnings say why it fails.',
    '如果删除已暂停，请恢复。否则请在警告中查看失败原因。',
  ],
  JindouReportsWaiting: [
    'Resolve the open reports on the Reports page.',
    '请在“举报”页处理未结的举报。',
  ],
  JindouPushFailing: [
    'Read the reason in the pushes of a user, and check the options push.* and the network.',
    '请在用户的推送记录中查看原因，并检查 push 配置项和网络。',
  ],
  JindouPushLate: [
    'Check the provider and the network. If the pushes wait for the node, look for a busy thread.',
    '请检查推送服务和网络。如果推送在等待节点，请查看是否有线程满载。',
  ],
  JindouThreadBusy: [
    'For an I/O thread, raise gateway.io-threads. ' +
      'Any other part needs less load or a faster machine.',
    '如果是 I/O 线程，请调高 gateway.io-threads。其他组件需要降低负载或使用更快的机器。',
  ],
  JindouServiceFailed: [
    'Read the last error of the service. The node restarts the service by itself.',
    '请查看该服务最近的错误。节点会自动重启该服务。',
  ],
  JindouServiceStuck: [
    'Check the disk. Restart the node if the service stays stuck.',
    '请检查磁盘。如果该服务一直卡住，请重启节点。',
  ],
  JindouWebhookLagging: [
    'Read the last failure of the webhook, and check the back end.',
    '请查看该 Webhook 最近的失败，并检查业务后端。',
  ],
  JindouWebhookLosing: [
    'Read the last failure of the webhook, and check the back end.',
    '请查看该 Webhook 最近的失败，并检查业务后端。',
  ],
  JindouWebhookSkipped: [
    'Fix the back end and send the messages again, or drop them.',
    '请修复业务后端并重发这些消息，或将其丢弃。',
  ],
};

/** For a silent node, by its state in the member list. */
export const adviceByState: Record<string, Phrase> = {
  awaited: advice.NodeJoining,
  leaving: ['Wait until the cluster has removed this member.', '请等待集群移除该成员。'],
  lost: ['Replace or remove this member on the Cluster page.', '请在“集群”页替换或移除该成员。'],
};
