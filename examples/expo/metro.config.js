// The client is a link to its folder in this repository. An app that installs the package needs no such file.
const { getDefaultConfig } = require('expo/metro-config');
const { join } = require('node:path');

const config = getDefaultConfig(__dirname);
config.watchFolders.push(join(__dirname, '../../apps/js-client'));
config.resolver.nodeModulesPaths.push(join(__dirname, 'node_modules'));
module.exports = config;
