// SeaweedFS as the storage provider, which outlasts the operator's machine.
import { Container, Network, hostAddress } from '../images/container.mjs';

export const providerUrl = `http://${hostAddress}:9000`;

/** The lines for `.env` that name its bucket `chat`. */
export const providerOptions = `JINDOU_FILES_BUCKET_URL=${providerUrl}/chat
JINDOU_FILES_ACCESS_KEY_ID=your-key-id
JINDOU_FILES_SECRET_ACCESS_KEY=your-secret-key
`;

export async function startProvider() {
  const provider = new Container('test-bucket', {
    env: { AWS_ACCESS_KEY_ID: 'your-key-id', AWS_SECRET_ACCESS_KEY: 'your-secret-key' },
    command: ['weed', 'server', '-s3', '-ip=127.0.0.1', '-s3.ip.bind=0.0.0.0', '-volume.max=100',
      '-master.telemetry=false'] });
  provider.join(new Network());
  provider.publish(hostAddress, 9000, 8333);
  await (await provider.start()).healthy(['CMD', 'wget', '-qO-', 'http://127.0.0.1:8333/status']);
  await provider.must('sh', '-c', 'echo s3.bucket.create -name chat | weed shell -master=127.0.0.1:9333');
  return provider;
}
