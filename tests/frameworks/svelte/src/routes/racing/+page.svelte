<!-- The test loads the element before or after the hydration of this page. -->
<script lang="ts">
  import { page } from '$app/state';
  import type { JindouChatElement } from '@jindou/element';

  const query = page.url.searchParams;
  let element: JindouChatElement;
  let unread = $state(0);

  $effect(() => {
    element.getToken = () => query.get('token');
    element.chatTitle = (x) => `Order of ${x.name}`;
    // @ts-expect-error The count is a number.
    element.unread?.length;
    document.body.dataset.hydrated = '';
  });
</script>

<output>{unread}</output>
<jindou-chat
  bind:this={element}
  server={query.get('server') ?? ''}
  texts={{ chats: 'Orders' }}
  popup={false}
  onjindou-unread={(event) => (unread = event.detail.count)}
></jindou-chat>
