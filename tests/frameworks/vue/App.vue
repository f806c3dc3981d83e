<script setup lang="ts">
import '@jindou/element';
import type {} from '@jindou/element/vue';
import { ref } from 'vue';

const query = new URLSearchParams(location.search);
const unread = ref(0);
</script>

<template>
  <output>{{ unread }}</output>
  <jindou-chat
    :server="query.get('server') ?? ''"
    :getToken="() => query.get('token')"
    :chatTitle="(x) => `Order of ${x.name}`"
    :texts="{ chats: 'Orders' }"
    :popup="false"
    @jindou-unread="unread = $event.detail.count"
  />
  <!-- @vue-expect-error A token is a text. -->
  <jindou-chat v-if="unread < 0" :getToken="() => 1" />
</template>
