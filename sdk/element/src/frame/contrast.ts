// The part with the styles for forced colours, such as the contrast themes of Windows.
//
// The browser then replaces all colours, and removes the shadows. So borders and the system's
// colours must show each shape and each state.
import { adopterOf } from '../parts/sheet';

export const adoptStyles = adopterOf(`
@media (forced-colors: active) {
  .message:not(.system-line, .press, .bare, .recalled, .folded, .broken) .bubble, .typing, .day,
  .button, .search, .chip, .toast, .notes-button, .to-newest .icon-button, .frozen-mark, .warning,
  .play-icon, .card-result, .text pre, .toggle, .segments, .launcher, .popup > .frame {
    border: 1px solid;
  }

  .avatar, bdi.row-status { outline: 1px solid; outline-offset: -1px; }
  .connection { border-bottom: 1px solid; }
  .notes { border: 3px dashed; }
  .messages .message.marked .bubble { border: 4px double Highlight; }
  .messages .message[data-state='failed'] .bubble { border: 2px dashed; }
  .entry:focus-within { outline: 2px solid Highlight; }
  .launcher:focus-visible, :focus-visible { outline-color: Highlight; }
  .entry .send:disabled, [aria-disabled='true'] { color: GrayText; }
  .spinner { border-top-color: Canvas; }

  .row[aria-current='true'], .suggestions [aria-selected='true'], .reaction[aria-pressed='true'],
  .emojis [aria-pressed='true'], .card-buttons [aria-pressed='true'], .segments :checked + span,
  .filters label:has(:checked), .icon-button[aria-expanded='true'] {
    box-sizing: border-box;
    outline: 2px solid Highlight;
    outline-offset: -2px;
  }

  /* The focus must differ from a selection. */
  .frame :is(button, input):not(#search):focus-visible, .segments :focus-visible + span {
    outline: 4px double Highlight;
  }

  /* Users cannot imitate a filled shape with text. */
  .badge, .role-badge, .system-badge, .of-me, mark, .ticks[data-step='read'], .dot, .typing i,
  .recording-dot, .toggle::after {
    forced-color-adjust: none;
    background: CanvasText !important;
    color: Canvas !important;
  }

  .badge.quiet {
    outline: 1px solid;
    outline-offset: -1px;
    background: Canvas !important;
    color: CanvasText !important;
  }

  .dot { border-color: Canvas; }
  .toggle { box-sizing: content-box; width: 30px; }
  [aria-checked='true'] .toggle { background: Highlight; }
  [aria-checked='true'] .toggle::after { background: HighlightText !important; }

  /* A browser keeps the colour that a style gives to a picture. */
  .icon { color: inherit !important; }
  .levels { stroke: CanvasText; }
}
`);
