// Android does not make the window of an edge-to-edge app smaller for the keyboard.
import { type ComponentRef, useCallback, useEffect, useRef, useState } from 'react';
import { Keyboard, Platform, type View } from 'react-native';

/** `overlap` is how much of `frame` the keyboard covers. It is 0 if the app has made room. */
export function useKeyboardOverlap() {
  const frame = useRef<ComponentRef<typeof View>>(null);
  const keyboardTop = useRef(Infinity);
  const [overlap, setOverlap] = useState(0);
  const measure = useCallback(() => {
    // A view that is not on the screen has no values.
    frame.current?.measure((_x, _y, _width, height, _left, top) =>
      setOverlap(Math.max(0, top + height - keyboardTop.current) || 0),
    );
  }, []);
  useEffect(() => {
    if (Platform.OS !== 'android') return undefined;
    const follow = (top: number) => {
      keyboardTop.current = top;
      measure();
    };
    const subscriptions = [
      Keyboard.addListener('keyboardDidShow', (x) => follow(x.endCoordinates.screenY)),
      Keyboard.addListener('keyboardDidHide', () => follow(Infinity)),
    ];
    return () => subscriptions.forEach((x) => x.remove());
  }, [measure]);
  return { frame, measure, overlap };
}
