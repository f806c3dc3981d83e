<!-- The server imports the package too. -->
<script lang="ts">
  import '@jindou/element';
  import { page } from '$app/state';

  const query = page.url.searchParams;
  let unread = $state(0);
</script>

<output>{unread}</output>
<jindou-chat
  server={query.get('server') ?? ''}
  getToken={() => query.get('token')}
  chatTitle={(x) => `Order of ${x.name}`}
  texts={{ chats: 'Orders' }}
  popup={false}
  onjindou-unread={(event) => (unread = event.detail.count)}
></jindou-chat>
