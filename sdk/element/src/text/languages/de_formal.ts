// German with "Sie". A language model has translated these texts.
import type { Language } from '../language_types';
import de from './de';

export default {
  ...de,
  you: 'Sie',
  pushDenied:
    'Erlauben Sie Benachrichtigungen für diese Website in den Einstellungen Ihres Browsers.',

  secretHint:
    'Wählen Sie eine beliebige Benutzer-ID. Der Schlüssel liegt im Datenverzeichnis des Knotens:',
  tokenHint: 'Ein JWT dieses Benutzers oder das Token, das Ihr Backend hiermit gespeichert hat:',
  linkHint: 'Sie können auch den Betreiber um einen Anmeldelink bitten.',
  linkFailed: 'Dieser Link ist abgelaufen oder ungültig. Fordern Sie einen neuen an.',
  loginExpired: 'Ihre Anmeldung ist abgelaufen. Melden Sie sich erneut an.',
  offline: 'Sie sind offline. Nachrichten werden gesendet, sobald Sie wieder online sind.',
  rejected: 'Der Server hat Ihre Anmeldung abgelehnt.',
  kicked: 'Sie wurden abgemeldet oder haben sich woanders angemeldet.',
  closed: 'Sie sind abgemeldet.',
  notLoggedIn: 'Sie sind nicht angemeldet. Melden Sie sich an, um eine Nachricht zu schreiben.',

  chooseListedChat: 'Wählen Sie einen Chat',
  chooseChat: 'Wählen Sie einen Chat oder starten Sie einen neuen',
  allArchived: 'Alle Ihre Chats sind archiviert',
  tooManyPins: 'Ein Chat kann 20 angeheftete Nachrichten haben. Lösen Sie zuerst eine andere.',
  replyToSelf: 'Antwort auf Ihre Nachricht',

  youAsSubject: 'Sie',
  youAsObject: 'Sie',
  lineYouCreated: 'Sie haben die Gruppe erstellt',
  lineYouRenamed: 'Sie haben die Gruppe umbenannt',
  lineYouJoined: 'Sie sind beigetreten',
  lineYouLeft: 'Sie haben die Gruppe verlassen',
  lineYouAdded: 'Sie haben {1} hinzugefügt',
  lineYouRemoved: 'Sie haben {1} entfernt',
  lineAddedYouBy: '{0} hat Sie hinzugefügt',
  lineRemovedYouBy: '{0} hat Sie entfernt',
  lineAddedYou: 'Sie wurden zur Gruppe hinzugefügt',
  lineRemovedYou: 'Sie wurden aus der Gruppe entfernt',
  youInList: 'Sie',
  mentioned: 'Sie wurden erwähnt',

  unsupportedPicture:
    'Der Standort lässt sich aus diesem Bild nicht entfernen. Senden Sie es als JPEG oder PNG.',
  fileLost: 'Der Browser konnte die Datei nicht behalten. Hängen Sie die Datei erneut an.',
  filesFull: 'Der Server hat keinen Platz für weitere Dateien. Versuchen Sie es später erneut.',
  keepOpen:
    'Bleiben Sie auf dieser Seite, bis die Datei gesendet ist. Der Browser kann sie nicht ' +
    'behalten.',
  tooManyFiles: 'Sie können 10 Dateien auf einmal senden.',
  uploadFailed: 'Das Hochladen ist fehlgeschlagen. Senden Sie die Datei erneut.',
  fileChanged:
    'Die Datei wurde nach dem Anhängen geändert, verschoben oder gelöscht. Hängen Sie die Datei ' +
    'erneut an.',
  isFolder:
    '{0} ist ein Ordner. Hängen Sie seine Dateien an oder packen Sie ihn in eine ZIP-Datei.',
  saveFailed:
    'Der Download ist fehlgeschlagen. Klicken Sie erneut auf den Link, um die Datei zu öffnen.',
  cannotShow: 'Der Browser kann es nicht anzeigen. Sie können es trotzdem senden.',
  microphoneDenied:
    'Erlauben Sie das Mikrofon für diese Website in den Einstellungen Ihres Browsers.',

  severalPeople: 'Mehrere Personen haben diesen Namen. Wählen Sie eine aus der Liste.',
  unknownPerson:
    'Nicht gefunden: {0}. Vielleicht ist die ID falsch geschrieben, oder die Person hat noch ' +
    'kein Profil. Wenn niemand diese ID hat, liest auch niemand Ihre Nachrichten.',
  excluded: 'Sie sind nicht mehr Mitglied von {0}.',
  excludedUnnamed: 'Sie sind in einer Ihrer Gruppen nicht mehr Mitglied.',
  unobserved: 'Sie beobachten {0} nicht mehr.',
  contacts: 'Personen aus Ihren Chats',
  yourProfile: 'Ihr Profil',
  handOverQuestion: '{0} übernimmt die Gruppe, und Sie werden normales Mitglied.',
  leaveQuestion: 'Sie können diese Gruppe dann nicht mehr lesen.',
  deleteQuestion:
    'Sie verlieren alle Nachrichten dieses Chats samt Bildern und Dateien auf all Ihren ' +
    'Geräten. Sie können die Nachrichten nicht zurückholen. Die anderen behalten sie.',
  deleteDraft: 'Ihr Entwurf wird ebenfalls gelöscht.',
  deleteStayMember: 'Sie bleiben in der Gruppe und erhalten deren neue Nachrichten.',
  deleteArchiveHint: 'Um die Nachrichten zu behalten, archivieren Sie den Chat stattdessen.',
  youAreMuted: 'Sie können zurzeit keine Nachrichten senden.',
  youAreSilenced: 'Sie dürfen in dieser Gruppe nicht mehr schreiben.',
  observing: 'Sie beobachten diesen Chat und können ihn nur lesen.',

  blockQuestion:
    '{0} kann Ihnen dann nicht mehr schreiben, Sie nicht zu Gruppen hinzufügen und nicht sehen, ' +
    'wann Sie online sind. Nachrichten dieser Person in Gruppen werden ausgeblendet.',
  noBlocks: 'Sie haben niemanden blockiert.',
  youBlocked: 'Sie haben diese Person blockiert.',
  reportHint: 'Nur das Moderationsteam sieht Ihre Meldung.',
  reportMessageHint:
    'Nur das Moderationsteam sieht Ihre Meldung. Es erhält eine Kopie dieser Nachricht und der ' +
    'fünf davor.',
  reportSent: 'Danke. Das Moderationsteam wird Ihre Meldung lesen.',

  unreachable: 'Der Server ist nicht erreichbar. Bitte versuchen Sie es erneut.',
  serverFailed: 'Der Server kann das im Moment nicht ausführen. Versuchen Sie es später erneut.',
  noMembers: 'Wählen Sie mindestens eine Person.',
  noName: 'Geben Sie einen Namen ein.',
  notMember: 'Sie sind kein Mitglied dieses Chats.',
  notAllowed: 'Dazu sind Sie nicht berechtigt.',
  blocked: 'Sie können in diesem Chat nicht schreiben.',
  refused:
    'Der Server lässt diese Nachricht nicht zu. Vielleicht enthält sie ein verbotenes Wort oder ' +
    'eine unerlaubte Erwähnung, oder Sie haben heute zu vielen neuen Personen geschrieben.',
  nameRefused:
    'Der Server lässt diese Änderung nicht zu. Vielleicht dürfen Sie nicht schreiben, oder der ' +
    'Name enthält ein verbotenes Wort.',
  addingLimit:
    'Es gibt zu viele Mitglieder oder Gruppen, oder Sie haben heute zu viele Personen hinzugefügt.',
  cannotJoin: 'Sie dürfen dieser Gruppe nicht beitreten.',
  tooManyReports: 'Sie haben heute zu viele Meldungen gesendet.',
  tooManyBlocks: 'Sie haben zu viele Personen blockiert. Geben Sie zuerst eine frei.',
  partFailed: 'Das konnte nicht geladen werden. Versuchen Sie es später erneut.',
  tooFast: 'Das war zu schnell. Bitte warten Sie einen Moment.',
} satisfies Partial<Language>;
