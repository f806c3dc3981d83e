// Records a voice message. It is a part that loads at the first recording, so it imports nothing.

export interface Recording {
  file: File;
  /** In whole seconds. */
  duration: number;
}

export const secondsMax = 300;

/** A shorter recording is a slip of the finger. */
export const secondsMin = 0.5;

/**
 * AAC comes first, because older iPhones play nothing else. Some of its encoders accept only a few
 * bit rates, so it keeps the default. The last type is for a Safari that knows no names of codecs.
 */
const formats = [
  { mimeType: 'audio/mp4;codecs=mp4a.40.2', extension: 'm4a' },
  { mimeType: 'audio/webm;codecs=opus', extension: 'weba', audioBitsPerSecond: 48_000 },
  { mimeType: 'audio/ogg;codecs=opus', extension: 'ogg', audioBitsPerSecond: 48_000 },
  { mimeType: 'audio/mp4', extension: 'm4a' },
];

type Format = (typeof formats)[number];

export class Recorder {
  /** Resolves after `stop`, at the limit, and when the microphone is lost. */
  readonly ended: Promise<Recording | undefined>;
  private readonly media: MediaRecorder;
  private readonly sound = new AudioContext();
  private readonly analyser = this.sound.createAnalyser();
  private readonly startedAt = performance.now();

  /** Asks for the microphone. Fails with the error of the browser. */
  static async start(): Promise<Recorder> {
    const format = formats.find((x) => MediaRecorder.isTypeSupported(x.mimeType));
    if (!format) throw new DOMException('no known format', 'NotSupportedError');
    const stream = await navigator.mediaDevices.getUserMedia({ audio: true });
    const release = () => stream.getTracks().forEach((x) => x.stop());
    try {
      return new Recorder(stream, format, release);
    } catch (error) {
      release();
      throw error;
    }
  }

  private constructor(stream: MediaStream, { extension, ...options }: Format, release: () => void) {
    const chunks: Blob[] = [];
    this.sound.createMediaStreamSource(stream).connect(this.analyser);
    this.media = new MediaRecorder(stream, options);
    this.media.ondataavailable = (x) => chunks.push(x.data);
    this.media.start();
    const limit = setTimeout(() => this.stop(), secondsMax * 1000);
    this.ended = new Promise((resolve) => {
      this.media.onstop = () => {
        clearTimeout(limit);
        release();
        void this.sound.close();
        const [type] = options.mimeType.split(';');
        const file = new File(chunks, `voice-message.${extension}`, { type });
        const seconds = this.seconds();
        const isUsable = file.size > 0 && seconds >= secondsMin;
        resolve(isUsable ? { file, duration: Math.round(seconds) } : undefined);
      };
    });
  }

  seconds(): number {
    return Math.min(secondsMax, (performance.now() - this.startedAt) / 1000);
  }

  /** Returns the loudness of this moment, from 0 to 1. */
  level(): number {
    const samples = new Float32Array(this.analyser.fftSize);
    this.analyser.getFloatTimeDomainData(samples);
    return Math.min(1, Math.sqrt(Math.max(...samples.map(Math.abs))));
  }

  stop(): void {
    if (this.media.state !== 'inactive') this.media.stop();
  }
}
