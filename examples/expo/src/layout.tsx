import { Button, StyleSheet, Text, View } from 'react-native';

export const styles = StyleSheet.create({
  fill: { flex: 1 },
  form: { gap: 12, padding: 24 },
  bar: { flexDirection: 'row', alignItems: 'center', gap: 8, padding: 8 },
  field: { flexGrow: 1, borderWidth: 1, borderColor: '#cbd2e0', borderRadius: 8, padding: 8 },
  row: { gap: 2, paddingHorizontal: 12, paddingVertical: 8 },
  name: { fontWeight: 'bold' },
  photo: { width: 200, height: 150 },
});

export interface ScreenProps {
  uid: string;
  onLoggedOut: () => void;
}

export function Header({ title, onLogOut }: { title: string; onLogOut: () => void }) {
  return (
    <View style={styles.bar}>
      <Text style={[styles.fill, styles.name]}>{title}</Text>
      <Button title="Log out" onPress={onLogOut} />
    </View>
  );
}
