import '@jindou/element/svelte';
