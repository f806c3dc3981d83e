// The texts of pictures, files, sound and video.
export const files = {
  attach: ['Attach a picture or a file', '添加图片或文件'],
  photo: ['Picture', '图片'],
  file: ['File', '文件'],
  addCaption: ['Add a caption', '添加说明'],
  unsupportedPicture: [
    'The location cannot be removed from this picture. Send it as JPEG or PNG.',
    '无法移除此图片中的位置信息。请改用 JPEG 或 PNG 格式发送。',
  ],
  mayHaveLocation: ['May contain a location', '可能包含位置信息'],
  originalTitle: ['Send with the location?', '连同位置信息一起发送？'],
  originalQuestion: [
    'A picture or a video can contain the location where it was taken. This browser cannot ' +
      'remove it from:',
    '图片或视频可能包含拍摄地点的位置信息。此浏览器无法从以下文件中移除该信息：',
  ],
  sendOriginal: ['Send the original', '发送原始文件'],
  showLarge: ['Show the picture ({0})', '查看图片（{0}）'],
  openOriginal: ['Open the original', '查看原图'],
  fileMissing: ['This file is not available any more', '此文件已不存在'],
  filesOff: ['This file is not available', '此文件不可用'],
  fileGone: ['The file no longer exists on the server.', '服务器上已没有此文件。'],
  fileLost: [
    'This browser could not keep the file. Attach it again.',
    '此浏览器未能保存该文件，请重新添加。',
  ],
  filesFull: [
    'The server has no space for more files. Try again later.',
    '服务器的文件存储空间已满，请稍后重试。',
  ],
  keepOpen: [
    'Stay on this page until the file is sent. This browser cannot keep it.',
    '文件发出前请不要离开此页面，此浏览器无法保存该文件。',
  ],
  fileTooLarge: ['The file is too large.', '文件太大。'],
  tooManyFiles: ['You can send 10 files at a time.', '一次最多发送 10 个文件。'],
  uploadFailed: ['The upload has failed. Send it again.', '上传失败，请重新发送。'],
  dropFiles: ['Drop files to attach them', '松开即可添加文件'],
  zoomIn: ['Zoom in', '放大'],
  zoomOut: ['Zoom out', '缩小'],
  previousPicture: ['Previous picture', '上一张'],
  nextPicture: ['Next picture', '下一张'],

  // Sound and video
  voiceMessage: ['Voice message', '语音消息'],
  video: ['Video', '视频'],
  play: ['Play', '播放'],
  cannotPlay: ['This browser could not play the file.', '此浏览器无法播放该文件。'],
  record: ['Record a voice message', '录制语音消息'],
  recording: ['Recording', '正在录音'],
  stopRecording: ['Stop and listen', '停止并试听'],
  microphoneDenied: [
    'Allow the microphone for this site in the settings of your browser.',
    '请在浏览器设置中允许此网站使用麦克风。',
  ],
  microphoneFailed: ['No microphone is available.', '没有可用的麦克风。'],
} as const;
