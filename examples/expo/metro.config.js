// In a clone, the client is a link to its source folder. An app that installs the package needs
// no such file.
const { getDefaultConfig } = require('expo/metro-config');
const { existsSync } = require('node:fs');
const { join } = require('node:path');

const config = getDefaultConfig(__dirname);
const sources = join(__dirname, '../../sdk/client');
if (existsSync(sources)) config.watchFolders.push(sources);
config.resolver.nodeModulesPaths.push(join(__dirname, 'node_modules'));
module.exports = config;
