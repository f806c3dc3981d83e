// The texts about stored files, and the causes of rejected uploads.
import type { Phrase } from './phrase';

export const files = {
  files: ['Files', '文件'],
  filesHint: [
    'The announced sizes of all uploads. Unmanaged files are not counted.',
    '按上传时声明的大小统计。不包括不受管理的文件。',
  ],
  filesFull: [
    'The node rejects uploads, because its disk has too little free space.',
    '磁盘剩余空间不足，节点正在拒绝上传。',
  ],
  pauseFiles: ['Pause deletion', '暂停删除'],
  pauseEffect: ['No node deletes a file until you resume.', '恢复之前，所有节点都不会删除文件。'],
  resumeFiles: ['Resume deletion', '恢复删除'],
  resumeEffect: [
    'Deletes the files that this store no longer needs. Do not do this in a restored copy if a ' +
      'running service uses the same files.',
    '删除本存储不再需要的文件。如果这是从备份恢复的副本，且仍有运行中的服务使用同一批文件，请勿执行。',
  ],
  holds: ['Who holds a file?', '谁在使用该文件？'],
  holdsHint: [
    'A file stays while a chat, a profile or a report holds it.',
    '只要有聊天、资料或举报在使用，文件就会保留。',
  ],
  fileMissing: [
    'An operator can restore the file from a backup, if its upload arrived.',
    '如果该文件曾上传成功，运维人员可以从备份中恢复它。',
  ],
  fileKey: ['Key of the file', '文件的 Key'],
  filesOfMessageHint: [
    'The keys in the payload. Open one to see whether its file is stored.',
    '消息内容中的文件 Key。点击即可查看文件是否仍在存储中。',
  ],
  topUploaders: ['Who uses the most space?', '谁占用的空间最多？'],
  topUploadersHint: [
    'A file counts once, for its uploader. A row without a uid is of an erased user, or of a uid ' +
      'that only the back end has used.',
    '每个文件只计一次，计入其上传者。没有 UID 的行属于已抹除的用户，或仅被后端使用过的 UID。',
  ],
  countFiles: ['Count', '统计'],
  countedFiles: ['Files counted so far: {0}', '已统计的文件：{0}'],
  noUploads: ['No user has files.', '没有用户拥有文件。'],
  onlyUploads: ['Failed uploads', '仅上传失败'],
  partOf: ['{0} of {1}', '{0} / {1}'],
} as const satisfies Record<string, Phrase>;

export const deletionStates: Record<string, Phrase> = {
  on: ['On', '已启用'],
  no_delete_url: ['Off: files.delete-url is empty', '未启用：files.delete-url 为空'],
  paused: ['Paused', '已暂停'],
  paused_after_restore: ['Paused after a restore', '从备份恢复后已暂停'],
};

/** Says whether the disk or the bucket has a file. */
export const storedStates: Record<string, Phrase> = {
  yes: ['Yes', '是'],
  no: ['No', '否'],
  missing: ['Missing', '缺失'],
  damaged: ['Damaged', '已损坏'],
  unknown: ['Not known: the store cannot be read', '未知：无法读取存储'],
};

/** The stores, and the words in the row of a hold. */
export const fileTerms: Record<string, Phrase> = {
  none: ['None: files are off', '无：文件功能未启用'],
  disk: ['Disk of the node', '节点磁盘'],
  bucket: ['Bucket', '存储桶'],
  chat: ['Chat', '聊天'],
  user_profile: ['Profile of a user', '用户资料'],
  channel_profile: ['Profile of a group', '群组资料'],
  report: ['Report', '举报'],
  unsent: ['Not sent', '尚未发送'],
  used: ['In use', '使用中'],
  released: ['Released', '已释放'],
  dead: ['Ended', '已结束'],
  barred: ['Barred', '已禁止'],
  deleted: ['Deleted', '已删除'],
  yes: ['Yes', '是'],
  no: ['No', '否'],
  erased: ['By an erasure', '因用户被抹除'],
};

export const fileStates: Record<string, [name: Phrase, meaning: Phrase]> = {
  used: [
    ['In use', '使用中'],
    [
      'The file stays while a hold has a use or is permanent.',
      '只要仍被使用或被永久保留，文件就不会删除。',
    ],
  ],
  unsent: [
    ['Not sent', '尚未发送'],
    [
      'The file waits for its message. Without one, it is deleted.',
      '文件在等待消息。没有消息则会被删除。',
    ],
  ],
  released: [
    ['Released', '已释放'],
    [
      'Nobody gets an address, and the file will be deleted.',
      '任何人都无法再获取地址，文件将被删除。',
    ],
  ],
  deleting: [
    ['Being deleted', '删除中'],
    ['The file waits for its deletion.', '文件正在等待删除。'],
  ],
  deleted: [
    ['Deleted', '已删除'],
    ['The file is deleted.', '文件已删除。'],
  ],
  no_hold: [
    ['No hold', '无人使用'],
    [
      'Nobody gets an address. The file is deleted, has never existed, or is newer than the ' +
        'restored backup.',
      '任何人都无法获取地址。文件已删除、从未存在，或晚于所恢复的备份。',
    ],
  ],
  unmanaged: [
    ['Not managed', '不受管理'],
    [
      'The key is from an old store. The node does not know who uses the file, and ' +
        'never deletes it by itself.',
      '该 Key 来自旧版本的数据。节点不知道谁在使用该文件，也不会自行删除它。',
    ],
  ],
};
