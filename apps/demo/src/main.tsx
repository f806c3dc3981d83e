import { render } from 'preact';

import '../styles/index.css';
import { App } from './frame/app';

render(<App />, document.getElementById('app') as HTMLElement);
