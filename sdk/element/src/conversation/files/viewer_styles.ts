// A picture on the whole screen. It is dark in both themes.
import { adopterOf } from '../../parts/sheet';

export const adoptStyles = adopterOf(`
dialog.viewer {
  --text: #fff;
  --muted: #d5dae6;
  --accent: #b4c3ff;
  --sunken: #2a3147;
  width: 100%;
  height: 100%;
  max-height: none;
  border: 0;
  border-radius: 0;
  background: #0b0e17;
  color: var(--text);
}

.viewer form {
  display: flex;
  flex-direction: column;
  gap: 0;
  height: 100%;
  padding: env(safe-area-inset-top) env(safe-area-inset-right) env(safe-area-inset-bottom)
    env(safe-area-inset-left);
}

.viewer header { margin: 0; padding-block: 6px; padding-inline: 18px 8px; }
.viewer h2 { overflow: hidden; font-size: 15px; text-overflow: ellipsis; white-space: nowrap; }
.viewer .icon-button { width: 44px; height: 44px; }
.viewer .icon-button[aria-disabled='true'] { background: none; opacity: 0.3; cursor: default; }

.stage {
  display: flex;
  flex: 1;
  align-items: center;
  justify-content: center;
  min-height: 0;
  overflow: hidden;
  touch-action: none;
  -webkit-user-select: none;
  user-select: none;
}

.viewed { max-width: 100%; max-height: 100%; cursor: zoom-in; }
.zoomed .viewed { cursor: grab; }
.viewed-caption { overflow: hidden; padding: 10px 18px 0; font-size: 14px; text-align: center; }

.viewer-tools {
  display: flex;
  gap: 4px;
  align-items: center;
  justify-content: center;
  padding: 8px;
}

.viewer-tools .link { padding: 10px; font-size: 14px; text-decoration: none; }
`);
