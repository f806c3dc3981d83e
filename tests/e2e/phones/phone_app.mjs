// Runs the packed @jindou/react-native with React and react-native-webview, on a stand-in for React Native.
import { execFileSync } from 'node:child_process';
import { EventEmitter } from 'node:events';
import { createRequire } from 'node:module';
import { compileFunction } from 'node:vm';
import { buildSync } from 'esbuild';
import { createElement, StrictMode, useImperativeHandle, useInsertionEffect, useRef } from 'react';
import { create } from 'react-test-renderer';

import { packedLibraries } from '../support/packed_libraries.mjs';
import { NativeWebView } from './native_web_view.mjs';

globalThis.IS_REACT_NATIVE_TEST_ENVIRONMENT = true;
const require = createRequire(import.meta.url);

const packageCode = execFileSync('sh', ['-c', 'tar -xzOf jindou-react-native-*.tgz package/build/index.js'],
  { cwd: await packedLibraries('react-native'), encoding: 'utf8' });

const webViewCodeFor = (system) => buildSync({
  entryPoints: [require.resolve('react-native-webview/src/index.ts')], bundle: true, write: false, format: 'cjs',
  packages: 'external', resolveExtensions: [`.${system}.tsx`, '.tsx', '.ts', '.js'],
}).outputFiles[0].text;

class Events extends EventEmitter {
  addListener(name, listener) {
    this.on(name, listener);
    return { remove: () => this.off(name, listener) };
  }

  addEventListener = this.addListener;
}

/** One run of an app. `context` is the storage of its WebViews, which outlasts it. */
export class PhoneApp {
  webViews = [];
  openedLinks = [];
  /** Whether the app has allowed each navigation. */
  decisions = [];
  /** Is true while the app's JavaScript answers late. */
  isBusy = false;
  /** The place of the chat on the screen. */
  frame = { top: 80, height: 680 };
  /** Stands for AppState, BackHandler and Keyboard. */
  events = Object.assign(new Events(), { currentState: 'active' });
  #isOffline = false;
  #renderer = create(null, { unstable_isConcurrent: true,
    createNodeMock: () => ({ measure: (done) => done(0, 0, 390, this.frame.height, 0, this.frame.top) }) });

  constructor(context, system) {
    Object.assign(this, { context, system });
    const modules = this.#modules();
    const run = (code) => {
      const module = {};
      compileFunction(code, ['module', 'require', 'fetch'])(module, (name) => modules[name] ?? require(name),
        (...args) => this.#isOffline ? Promise.reject(new TypeError('Network request failed')) : fetch(...args));
      return module.exports;
    };
    modules['react-native-webview'] = run(webViewCodeFor(system));
    this.jindou = run(packageCode);
  }

  get webView() { return this.webViews.at(-1); }
  get tab() { return this.webView.tab; }
  get page() { return this.webView.page; }

  render(...children) {
    this.#renderer.unstable_flushSync(() => this.#renderer.update(createElement(StrictMode, {}, ...children)));
  }

  /** Returns the properties of the first native view of this type for which `fits` is true. */
  find(type, fits = () => true) {
    return this.#renderer.root.findAll((x) => x.type === type && fits(x.props))[0]?.props;
  }

  enter(state) {
    this.events.emit('change', this.events.currentState = state);
  }

  /** Returns false if the app gets the event. */
  pressBack() {
    return this.events.listeners('hardwareBackPress').reverse().some((x) => x());
  }

  async setOffline(isOffline) {
    // Playwright fails for a page that is just closing.
    await Promise.all(this.webViews.map((x) => x.flush()));
    await this.context.setOffline(this.#isOffline = isOffline);
  }

  async end() {
    this.render();
    await Promise.all(this.webViews.map((x) => x.flush()));
  }

  #modules() {
    const NativeView = ({ ref, ...props }) => {
      const view = useRef();
      // Strict mode repeats the other effects, but makes a native view only once.
      useInsertionEffect(() => {
        this.webViews.push(view.current = new NativeWebView(this, props));
        return () => view.current.destroy();
      }, [props.newSource.uri]);
      useInsertionEffect(() => { view.current.props = props; });
      useImperativeHandle(ref, () => view.current, []);
      return createElement('RNCWebView');
    };
    return {
      'react-native': {
        View: 'View', Text: 'Text', Button: 'Button', ActivityIndicator: 'ActivityIndicator',
        AppState: this.events, BackHandler: this.events, Keyboard: this.events,
        Image: { resolveAssetSource: (x) => x },
        Linking: { canOpenURL: async () => true, openURL: async (x) => this.openedLinks.push(x) },
        Platform: { OS: this.system },
        StyleSheet: { create: (x) => x },
        TurboModuleRegistry: { getEnforcing: () => ({
          shouldStartLoadWithLockIdentifier: (allowed, lock) => { this.decisions[lock - 1] = allowed; },
        }) },
        codegenNativeCommands: () => ({ injectJavaScript: (view, script) => view.injectJavaScript(script) }),
        codegenNativeComponent: () => NativeView,
        registerCallableModule: (_, module) => { this.messaging = module; },
        useColorScheme: () => 'light',
      },
      'react-native/Libraries/vendor/emitter/EventEmitter': Events,
    };
  }
}
