import vue from '@vitejs/plugin-vue';

const isCustomElement = (name) => name === 'jindou-chat';

export default { plugins: [vue({ template: { compilerOptions: { isCustomElement } } })] };
