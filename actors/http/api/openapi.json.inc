// Served at /docs/openapi.json. routes_test.cpp holds it against the rows of
// the endpoints, tests/e2e/support/api.mjs against the answers of a node.
R"json({
 "openapi": "3.0.3",
 "info": {
  "title": "jindou",
  "version": "1",
  "description": "The HTTP API for back ends. Message ids need 64 bits: JavaScript reads message_idstr."},
 "security": [{"token": []}],
 "paths": {
  "/user/token": {"post": {
   "tags": ["users"],
   "summary": "Sets the token of a device; level 1 ends its sessions",
   "requestBody": {
    "required": true,
    "content": {"application/json": {"schema": {
     "type": "object",
     "required": ["uid", "token"],
     "properties": {
      "uid": {"$ref": "#/components/schemas/Name"},
      "token": {"type": "string"},
      "device_flag": {"$ref": "#/components/schemas/Byte"},
      "device_level": {"$ref": "#/components/schemas/Byte"}}}}}},
   "responses": {
    "200": {"$ref": "#/components/responses/Done"},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/user/device_quit": {"post": {
   "tags": ["users"],
   "summary": "Empties a token and ends its sessions; flag -1 is all",
   "requestBody": {
    "required": true,
    "content": {"application/json": {"schema": {
     "type": "object",
     "required": ["uid"],
     "properties": {
      "uid": {"$ref": "#/components/schemas/Name"},
      "device_flag": {"type": "integer", "minimum": -1, "maximum": 255}}}}}},
   "responses": {
    "200": {"$ref": "#/components/responses/Done"},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/user/onlinestatus": {"post": {
   "tags": ["users"],
   "summary": "Lists the connections of users",
   "requestBody": {
    "required": true,
    "content": {"application/json": {"schema": {"$ref": "#/components/schemas/Names"}}}},
   "responses": {
    "200": {
     "description": "Done",
     "content": {"application/json": {"schema": {"oneOf": [
      {
       "type": "array",
       "items": {
        "type": "object",
        "required": ["uid", "device_flag", "online"],
        "additionalProperties": false,
        "properties": {
         "uid": {"type": "string"},
         "device_flag": {"type": "integer"},
         "online": {"type": "integer"}}}},
      {"$ref": "#/components/schemas/Status"}]}}}},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/user/systemuids_add": {"post": {
   "tags": ["users"],
   "summary": "Adds accounts that may write everywhere",
   "requestBody": {
    "required": true,
    "content": {"application/json": {"schema": {
     "type": "object",
     "properties": {"uids": {"$ref": "#/components/schemas/Names"}}}}}},
   "responses": {
    "200": {"$ref": "#/components/responses/Done"},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/user/systemuids_remove": {"post": {
   "tags": ["users"],
   "summary": "Removes system accounts",
   "requestBody": {
    "required": true,
    "content": {"application/json": {"schema": {
     "type": "object",
     "properties": {"uids": {"$ref": "#/components/schemas/Names"}}}}}},
   "responses": {
    "200": {"$ref": "#/components/responses/Done"},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/user/systemuids": {"get": {
   "tags": ["users"],
   "summary": "Lists the stored system accounts",
   "responses": {
    "200": {
     "description": "Done",
     "content": {"application/json": {"schema": {"$ref": "#/components/schemas/Names"}}}},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/route": {"get": {
   "tags": ["users"],
   "summary": "Says where clients connect",
   "security": [],
   "parameters": [
    {"name": "uid", "in": "query", "schema": {"type": "string"}},
    {"name": "intranet", "in": "query", "schema": {"$ref": "#/components/schemas/Flag"}}],
   "responses": {
    "200": {
     "description": "Done",
     "content": {"application/json": {"schema": {"$ref": "#/components/schemas/Addresses"}}}},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/route/batch": {"post": {
   "tags": ["users"],
   "summary": "Says where many users connect",
   "requestBody": {
    "required": true,
    "content": {"application/json": {"schema": {"$ref": "#/components/schemas/Names"}}}},
   "responses": {
    "200": {
     "description": "Done",
     "content": {"application/json": {"schema": {
      "type": "array",
      "items": {"$ref": "#/components/schemas/Addresses"}}}}},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/channel": {"post": {
   "tags": ["channels"],
   "summary": "Sets all flags of a channel and adds subscribers",
   "requestBody": {
    "required": true,
    "content": {"application/json": {"schema": {
     "type": "object",
     "required": ["channel_id", "channel_type"],
     "properties": {
      "channel_id": {"$ref": "#/components/schemas/Name"},
      "channel_type": {"$ref": "#/components/schemas/Byte"},
      "large": {"$ref": "#/components/schemas/Flag"},
      "ban": {"$ref": "#/components/schemas/Flag"},
      "disband": {"$ref": "#/components/schemas/Flag"},
      "send_ban": {"$ref": "#/components/schemas/Flag"},
      "allow_stranger": {"$ref": "#/components/schemas/Flag"},
      "reset": {"$ref": "#/components/schemas/Flag"},
      "subscribers": {"$ref": "#/components/schemas/Names"}}}}}},
   "responses": {
    "200": {"$ref": "#/components/responses/Done"},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/channel/info": {"post": {
   "tags": ["channels"],
   "summary": "Sets all flags; type 1 bans a user",
   "requestBody": {
    "required": true,
    "content": {"application/json": {"schema": {
     "type": "object",
     "required": ["channel_id", "channel_type"],
     "properties": {
      "channel_id": {"$ref": "#/components/schemas/Name"},
      "channel_type": {"$ref": "#/components/schemas/Byte"},
      "large": {"$ref": "#/components/schemas/Flag"},
      "ban": {"$ref": "#/components/schemas/Flag"},
      "disband": {"$ref": "#/components/schemas/Flag"},
      "send_ban": {"$ref": "#/components/schemas/Flag"},
      "allow_stranger": {"$ref": "#/components/schemas/Flag"}}}}}},
   "responses": {
    "200": {"$ref": "#/components/responses/Done"},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/channel/delete": {"post": {
   "tags": ["channels"],
   "summary": "Disbands a channel; messages and lists stay",
   "requestBody": {
    "required": true,
    "content": {"application/json": {"schema": {"$ref": "#/components/schemas/Channel"}}}},
   "responses": {
    "200": {"$ref": "#/components/responses/Done"},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/channel/purge": {"post": {
   "tags": ["channels"],
   "summary": "Hides all messages of a channel and has them removed from the disk",
   "requestBody": {
    "required": true,
    "content": {"application/json": {"schema": {
     "type": "object",
     "required": ["channel_id", "channel_type"],
     "properties": {
      "channel_id": {"$ref": "#/components/schemas/Name"},
      "channel_type": {"$ref": "#/components/schemas/Byte"},
      "login_uid": {"$ref": "#/components/schemas/Name"}}}}}},
   "responses": {
    "200": {"$ref": "#/components/responses/Done"},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/retention/set": {"post": {
   "tags": ["channels"],
   "summary": "Sets age (s) and count that a channel or a type keeps; 0: no bound",
   "requestBody": {
    "required": true,
    "content": {"application/json": {"schema": {
     "type": "object",
     "required": ["channel_type"],
     "properties": {
      "channel_id": {"$ref": "#/components/schemas/Name"},
      "channel_type": {"$ref": "#/components/schemas/Byte"},
      "login_uid": {"$ref": "#/components/schemas/Name"},
      "all_channels": {"$ref": "#/components/schemas/Flag"},
      "max_age": {"type": "integer", "minimum": 0, "maximum": 4294967295},
      "max_count": {"type": "integer", "minimum": 0, "maximum": 4294967295}}}}}},
   "responses": {
    "200": {"$ref": "#/components/responses/Done"},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/retention/clear": {"post": {
   "tags": ["channels"],
   "summary": "Takes that policy back",
   "requestBody": {
    "required": true,
    "content": {"application/json": {"schema": {
     "type": "object",
     "required": ["channel_type"],
     "properties": {
      "channel_id": {"$ref": "#/components/schemas/Name"},
      "channel_type": {"$ref": "#/components/schemas/Byte"},
      "login_uid": {"$ref": "#/components/schemas/Name"},
      "all_channels": {"$ref": "#/components/schemas/Flag"}}}}}},
   "responses": {
    "200": {"$ref": "#/components/responses/Done"},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/retention/get": {"post": {
   "tags": ["channels"],
   "summary": "Reads the policy in force and how far messages are gone",
   "requestBody": {
    "required": true,
    "content": {"application/json": {"schema": {
     "type": "object",
     "required": ["channel_type"],
     "properties": {
      "channel_id": {"$ref": "#/components/schemas/Name"},
      "channel_type": {"$ref": "#/components/schemas/Byte"},
      "login_uid": {"$ref": "#/components/schemas/Name"},
      "all_channels": {"$ref": "#/components/schemas/Flag"}}}}}},
   "responses": {
    "200": {
     "description": "Done",
     "content": {"application/json": {"schema": {
      "type": "object",
      "required": ["max_age", "max_count", "source", "hidden_to_seq", "removed_to_seq"],
      "additionalProperties": false,
      "properties": {
       "max_age": {"type": "integer"},
       "max_count": {"type": "integer"},
       "source": {"type": "string", "enum": ["channel", "type", "options"]},
       "hidden_to_seq": {"type": "integer"},
       "removed_to_seq": {"type": "integer"}}}}}},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/channel/subscriber_add": {"post": {
   "tags": ["channels"],
   "summary": "Adds subscribers; with reset they replace the others",
   "requestBody": {
    "required": true,
    "content": {"application/json": {"schema": {
     "type": "object",
     "required": ["channel_id", "subscribers"],
     "properties": {
      "channel_id": {"$ref": "#/components/schemas/Name"},
      "channel_type": {"$ref": "#/components/schemas/Byte"},
      "reset": {"$ref": "#/components/schemas/Flag"},
      "subscribers": {"$ref": "#/components/schemas/Names"}}}}}},
   "responses": {
    "200": {"$ref": "#/components/responses/Done"},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/channel/subscriber_remove": {"post": {
   "tags": ["channels"],
   "summary": "Removes subscribers and their conversations",
   "requestBody": {
    "required": true,
    "content": {"application/json": {"schema": {
     "type": "object",
     "required": ["channel_id", "channel_type", "subscribers"],
     "properties": {
      "channel_id": {"$ref": "#/components/schemas/Name"},
      "channel_type": {"$ref": "#/components/schemas/Byte"},
      "subscribers": {"$ref": "#/components/schemas/Names"}}}}}},
   "responses": {
    "200": {"$ref": "#/components/responses/Done"},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/channel/subscriber_remove_all": {"post": {
   "tags": ["channels"],
   "summary": "Removes all subscribers",
   "requestBody": {
    "required": true,
    "content": {"application/json": {"schema": {"$ref": "#/components/schemas/Channel"}}}},
   "responses": {
    "200": {"$ref": "#/components/responses/Done"},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/cluster/channels/{channel_id}/{channel_type}/subscribers": {"get": {
   "tags": ["channels"],
   "summary": "Lists the subscribers",
   "parameters": [
    {"name": "channel_id", "in": "path", "required": true, "schema": {"$ref": "#/components/schemas/Name"}},
    {"name": "channel_type", "in": "path", "required": true, "schema": {"$ref": "#/components/schemas/Byte"}}],
   "responses": {
    "200": {
     "description": "Done",
     "content": {"application/json": {"schema": {"$ref": "#/components/schemas/Names"}}}},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/channel/blacklist_set": {"post": {
   "tags": ["channels"],
   "summary": "Replaces the deny list",
   "requestBody": {
    "required": true,
    "content": {"application/json": {"schema": {"$ref": "#/components/schemas/ChannelUids"}}}},
   "responses": {
    "200": {"$ref": "#/components/responses/Done"},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/channel/blacklist_add": {"post": {
   "tags": ["channels"],
   "summary": "Adds to the deny list",
   "requestBody": {
    "required": true,
    "content": {"application/json": {"schema": {"$ref": "#/components/schemas/ChannelUids"}}}},
   "responses": {
    "200": {"$ref": "#/components/responses/Done"},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/channel/blacklist_remove": {"post": {
   "tags": ["channels"],
   "summary": "Removes from the deny list",
   "requestBody": {
    "required": true,
    "content": {"application/json": {"schema": {"$ref": "#/components/schemas/ChannelUids"}}}},
   "responses": {
    "200": {"$ref": "#/components/responses/Done"},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/cluster/channels/{channel_id}/{channel_type}/denylist": {"get": {
   "tags": ["channels"],
   "summary": "Reads the deny list",
   "parameters": [
    {"name": "channel_id", "in": "path", "required": true, "schema": {"$ref": "#/components/schemas/Name"}},
    {"name": "channel_type", "in": "path", "required": true, "schema": {"$ref": "#/components/schemas/Byte"}}],
   "responses": {
    "200": {
     "description": "Done",
     "content": {"application/json": {"schema": {"$ref": "#/components/schemas/Names"}}}},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/channel/blacklist_remove_all": {"post": {
   "tags": ["channels"],
   "summary": "Empties the deny list",
   "requestBody": {
    "required": true,
    "content": {"application/json": {"schema": {"$ref": "#/components/schemas/Channel"}}}},
   "responses": {
    "200": {"$ref": "#/components/responses/Done"},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/channel/whitelist_set": {"post": {
   "tags": ["channels"],
   "summary": "Replaces the allow list",
   "requestBody": {
    "required": true,
    "content": {"application/json": {"schema": {"$ref": "#/components/schemas/ChannelUids"}}}},
   "responses": {
    "200": {"$ref": "#/components/responses/Done"},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/channel/whitelist_add": {"post": {
   "tags": ["channels"],
   "summary": "Adds to the allow list",
   "requestBody": {
    "required": true,
    "content": {"application/json": {"schema": {"$ref": "#/components/schemas/ChannelUids"}}}},
   "responses": {
    "200": {"$ref": "#/components/responses/Done"},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/channel/whitelist_remove": {"post": {
   "tags": ["channels"],
   "summary": "Removes from the allow list",
   "requestBody": {
    "required": true,
    "content": {"application/json": {"schema": {"$ref": "#/components/schemas/ChannelUids"}}}},
   "responses": {
    "200": {"$ref": "#/components/responses/Done"},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/cluster/channels/{channel_id}/{channel_type}/allowlist": {"get": {
   "tags": ["channels"],
   "summary": "Reads the allow list",
   "parameters": [
    {"name": "channel_id", "in": "path", "required": true, "schema": {"$ref": "#/components/schemas/Name"}},
    {"name": "channel_type", "in": "path", "required": true, "schema": {"$ref": "#/components/schemas/Byte"}}],
   "responses": {
    "200": {
     "description": "Done",
     "content": {"application/json": {"schema": {"$ref": "#/components/schemas/Names"}}}},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/channel/whitelist": {"get": {
   "tags": ["channels"],
   "summary": "Reads the allow list with times",
   "parameters": [
    {"name": "channel_id", "in": "query", "required": true, "schema": {"$ref": "#/components/schemas/Name"}},
    {"name": "channel_type", "in": "query", "required": true, "schema": {"$ref": "#/components/schemas/Byte"}}],
   "responses": {
    "200": {
     "description": "Done",
     "content": {"application/json": {"schema": {
      "type": "array",
      "items": {
       "type": "object",
       "required": ["id", "uid", "created_at", "updated_at"],
       "additionalProperties": false,
       "properties": {
        "id": {"type": "integer"},
        "uid": {"type": "string"},
        "created_at": {"type": "string"},
        "updated_at": {"type": "string"}}}}}}},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/channel/whitelist_remove_all": {"post": {
   "tags": ["channels"],
   "summary": "Empties the allow list",
   "requestBody": {
    "required": true,
    "content": {"application/json": {"schema": {"$ref": "#/components/schemas/Channel"}}}},
   "responses": {
    "200": {"$ref": "#/components/responses/Done"},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/tmpchannel/subscriber_set": {"post": {
   "tags": ["channels"],
   "summary": "Sets the receivers of a channel of type 8",
   "requestBody": {
    "required": true,
    "content": {"application/json": {"schema": {
     "type": "object",
     "required": ["channel_id", "uids"],
     "properties": {
      "channel_id": {"$ref": "#/components/schemas/Name"},
      "uids": {"$ref": "#/components/schemas/Names"}}}}}},
   "responses": {
    "200": {"$ref": "#/components/responses/Done"},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/message/send": {"post": {
   "tags": ["messages"],
   "summary": "Sends to a channel, or a command to subscribers",
   "requestBody": {
    "required": true,
    "content": {"application/json": {"schema": {
     "type": "object",
     "required": ["payload"],
     "properties": {
      "header": {"$ref": "#/components/schemas/Header"},
      "from_uid": {"$ref": "#/components/schemas/Name"},
      "channel_id": {"$ref": "#/components/schemas/Name"},
      "channel_type": {"$ref": "#/components/schemas/Byte"},
      "payload": {"$ref": "#/components/schemas/Payload"},
      "client_msg_no": {"$ref": "#/components/schemas/Name"},
      "expire": {"$ref": "#/components/schemas/Count"},
      "is_stream": {"$ref": "#/components/schemas/Flag"},
      "subscribers": {"$ref": "#/components/schemas/Names"}}}}}},
   "responses": {
    "200": {
     "description": "Done",
     "content": {"application/json": {"schema": {
      "type": "object",
      "required": ["status"],
      "additionalProperties": false,
      "properties": {
       "status": {"type": "integer"},
       "data": {
        "type": "object",
        "required": ["message_id", "client_msg_no"],
        "additionalProperties": false,
        "properties": {
         "message_id": {"$ref": "#/components/schemas/Count"},
         "client_msg_no": {"type": "string"}}}}}}}},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/message/sendbatch": {"post": {
   "tags": ["messages"],
   "summary": "Sends one message to each of many people",
   "requestBody": {
    "required": true,
    "content": {"application/json": {"schema": {
     "type": "object",
     "required": ["from_uid", "subscribers", "payload"],
     "properties": {
      "header": {"$ref": "#/components/schemas/Header"},
      "from_uid": {"$ref": "#/components/schemas/Name"},
      "subscribers": {"$ref": "#/components/schemas/Names"},
      "payload": {"$ref": "#/components/schemas/Payload"}}}}}},
   "responses": {
    "200": {
     "description": "Done",
     "content": {"application/json": {"schema": {
      "type": "object",
      "required": ["fail_uids", "reason"],
      "additionalProperties": false,
      "properties": {
       "fail_uids": {"type": "array", "items": {"type": "string"}},
       "reason": {"type": "array", "items": {"type": "string"}}}}}}},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/channel/messagesync": {"post": {
   "tags": ["messages"],
   "summary": "Reads history: pull_mode 0 downwards, 1 upwards",
   "requestBody": {
    "required": true,
    "content": {"application/json": {"schema": {
     "type": "object",
     "required": ["login_uid", "channel_id", "channel_type"],
     "properties": {
      "login_uid": {"$ref": "#/components/schemas/Name"},
      "channel_id": {"$ref": "#/components/schemas/Name"},
      "channel_type": {"$ref": "#/components/schemas/Byte"},
      "start_message_seq": {"$ref": "#/components/schemas/Count"},
      "end_message_seq": {"$ref": "#/components/schemas/Count"},
      "limit": {"type": "integer"},
      "pull_mode": {"$ref": "#/components/schemas/Flag"},
      "event_summary_mode": {"$ref": "#/components/schemas/Name"}}}}}},
   "responses": {
    "200": {
     "description": "Done",
     "content": {"application/json": {"schema": {"$ref": "#/components/schemas/Page"}}}},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/channel/max_message_seq": {"get": {
   "tags": ["messages"],
   "summary": "Reads the last seq",
   "parameters": [
    {"name": "channel_id", "in": "query", "required": true, "schema": {"$ref": "#/components/schemas/Name"}},
    {"name": "channel_type", "in": "query", "required": true, "schema": {"$ref": "#/components/schemas/Byte"}},
    {"name": "login_uid", "in": "query", "schema": {"$ref": "#/components/schemas/Name"}}],
   "responses": {
    "200": {
     "description": "Done",
     "content": {"application/json": {"schema": {
      "type": "object",
      "required": ["message_seq"],
      "additionalProperties": false,
      "properties": {"message_seq": {"type": "integer"}}}}}},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/channel/last_message": {"get": {
   "tags": ["messages"],
   "summary": "Reads the last message",
   "parameters": [
    {"name": "channel_id", "in": "query", "required": true, "schema": {"$ref": "#/components/schemas/Name"}},
    {"name": "channel_type", "in": "query", "required": true, "schema": {"$ref": "#/components/schemas/Byte"}},
    {"name": "login_uid", "in": "query", "schema": {"$ref": "#/components/schemas/Name"}}],
   "responses": {
    "200": {
     "description": "Done",
     "content": {"application/json": {"schema": {"$ref": "#/components/schemas/Found"}}}},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/messages": {"post": {
   "tags": ["messages"],
   "summary": "Finds by message_seqs, message_ids and client_msg_nos",
   "requestBody": {
    "required": true,
    "content": {"application/json": {"schema": {
     "type": "object",
     "required": ["channel_id", "channel_type"],
     "properties": {
      "login_uid": {"$ref": "#/components/schemas/Name"},
      "channel_id": {"$ref": "#/components/schemas/Name"},
      "channel_type": {"$ref": "#/components/schemas/Byte"},
      "message_seqs": {"type": "array", "items": {"$ref": "#/components/schemas/Count"}},
      "message_ids": {"type": "array", "items": {"$ref": "#/components/schemas/Count"}},
      "client_msg_nos": {"$ref": "#/components/schemas/Names"}}}}}},
   "responses": {
    "200": {
     "description": "Done",
     "content": {"application/json": {"schema": {"$ref": "#/components/schemas/Page"}}}},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/message": {"post": {
   "tags": ["messages"],
   "summary": "Finds one by message_id or client_msg_no",
   "requestBody": {
    "required": true,
    "content": {"application/json": {"schema": {
     "type": "object",
     "required": ["channel_id", "channel_type"],
     "properties": {
      "login_uid": {"$ref": "#/components/schemas/Name"},
      "channel_id": {"$ref": "#/components/schemas/Name"},
      "channel_type": {"$ref": "#/components/schemas/Byte"},
      "message_id": {"$ref": "#/components/schemas/Count"},
      "client_msg_no": {"$ref": "#/components/schemas/Name"}}}}}},
   "responses": {
    "200": {
     "description": "Done",
     "content": {"application/json": {"schema": {"$ref": "#/components/schemas/Found"}}}},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/message/byclientmsgno": {"get": {
   "tags": ["messages"],
   "summary": "Finds one by its number; takes the stored channel id",
   "parameters": [
    {"name": "channel_id", "in": "query", "required": true, "schema": {"$ref": "#/components/schemas/Name"}},
    {"name": "channel_type", "in": "query", "required": true, "schema": {"$ref": "#/components/schemas/Byte"}},
    {"name": "client_msg_no", "in": "query", "required": true, "schema": {"$ref": "#/components/schemas/Name"}}],
   "responses": {
    "200": {
     "description": "Done",
     "content": {"application/json": {"schema": {"$ref": "#/components/schemas/Found"}}}},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/message/sync": {"post": {
   "tags": ["messages"],
   "summary": "Reads the commands that a user has missed",
   "requestBody": {
    "required": true,
    "content": {"application/json": {"schema": {
     "type": "object",
     "required": ["uid"],
     "properties": {
      "uid": {"$ref": "#/components/schemas/Name"},
      "limit": {"$ref": "#/components/schemas/Count"}}}}}},
   "responses": {
    "200": {
     "description": "Done",
     "content": {"application/json": {"schema": {
      "type": "array",
      "items": {"$ref": "#/components/schemas/Message"}}}}},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/message/syncack": {"post": {
   "tags": ["messages"],
   "summary": "Confirms the last /message/sync of a user",
   "requestBody": {
    "required": true,
    "content": {"application/json": {"schema": {
     "type": "object",
     "required": ["uid", "last_message_seq"],
     "properties": {
      "uid": {"$ref": "#/components/schemas/Name"},
      "last_message_seq": {"type": "integer", "minimum": 1, "maximum": 4294967295}}}}}},
   "responses": {
    "200": {"$ref": "#/components/responses/Done"},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/message/event": {"post": {
   "tags": ["events"],
   "summary": "Adds an event to a message and pushes it",
   "requestBody": {
    "required": true,
    "content": {"application/json": {"schema": {
     "type": "object",
     "required": ["channel_id", "channel_type", "client_msg_no", "event_id", "event_type"],
     "properties": {
      "channel_id": {"$ref": "#/components/schemas/Name"},
      "channel_type": {"$ref": "#/components/schemas/Byte"},
      "client_msg_no": {"$ref": "#/components/schemas/Name"},
      "event_id": {"$ref": "#/components/schemas/Name"},
      "event_type": {"$ref": "#/components/schemas/Name"},
      "event_key": {"$ref": "#/components/schemas/Name"},
      "from_uid": {"$ref": "#/components/schemas/Name"},
      "message_id": {"$ref": "#/components/schemas/Count"},
      "visibility": {"type": "string", "enum": ["", "public", "private", "restricted"]},
      "occurred_at": {"$ref": "#/components/schemas/Count"},
      "payload": {}}}}}},
   "responses": {
    "200": {
     "description": "Done",
     "content": {"application/json": {"schema": {
      "type": "object",
      "required": ["status", "data"],
      "additionalProperties": false,
      "properties": {
       "status": {"type": "integer"},
       "data": {
        "type": "object",
        "required": ["client_msg_no", "event_key", "event_id", "msg_event_seq", "stream_status",
         "channel_id", "channel_type", "from_uid"],
        "additionalProperties": false,
        "properties": {
         "client_msg_no": {"type": "string"},
         "event_key": {"type": "string"},
         "event_id": {"type": "string"},
         "msg_event_seq": {"type": "integer"},
         "stream_status": {"type": "string"},
         "channel_id": {"type": "string"},
         "channel_type": {"type": "integer"},
         "from_uid": {"type": "string"}}}}}}}},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/message/eventsync": {"post": {
   "tags": ["events"],
   "summary": "Reads the last numbered event of each key",
   "requestBody": {
    "required": true,
    "content": {"application/json": {"schema": {
     "type": "object",
     "required": ["channel_id", "channel_type", "client_msg_no"],
     "properties": {
      "channel_id": {"$ref": "#/components/schemas/Name"},
      "channel_type": {"$ref": "#/components/schemas/Byte"},
      "from_uid": {"$ref": "#/components/schemas/Name"},
      "client_msg_no": {"$ref": "#/components/schemas/Name"},
      "event_key": {"$ref": "#/components/schemas/Name"},
      "from_msg_event_seq": {"$ref": "#/components/schemas/Count"},
      "limit": {"type": "integer"},
      "include_private": {"$ref": "#/components/schemas/Flag"}}}}}},
   "responses": {
    "200": {
     "description": "Done",
     "content": {"application/json": {"schema": {
      "type": "object",
      "required": ["status", "data"],
      "additionalProperties": false,
      "properties": {
       "status": {"type": "integer"},
       "data": {
        "type": "object",
        "required": ["client_msg_no", "events", "filtered_by_event_key", "from_msg_event_seq", "more",
         "next_msg_event_seq"],
        "additionalProperties": false,
        "properties": {
         "client_msg_no": {"type": "string"},
         "events": {
          "type": "array",
          "items": {
           "type": "object",
           "required": ["event_id", "event_key", "event_type", "msg_event_seq", "occurred_at", "payload",
            "visibility"],
           "additionalProperties": false,
           "properties": {
            "event_id": {"type": "string"},
            "event_key": {"type": "string"},
            "event_type": {"type": "string"},
            "msg_event_seq": {"type": "integer"},
            "occurred_at": {"$ref": "#/components/schemas/Count"},
            "payload": {},
            "visibility": {"type": "string"}}}},
         "filtered_by_event_key": {"type": "string"},
         "from_msg_event_seq": {"type": "integer"},
         "more": {"type": "integer"},
         "next_msg_event_seq": {"type": "integer"}}}}}}}},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/conversation/sync": {"post": {
   "tags": ["conversations"],
   "summary": "Lists chats, the newest first, with msg_count messages each",
   "requestBody": {
    "required": true,
    "content": {"application/json": {"schema": {
     "type": "object",
     "required": ["uid"],
     "properties": {
      "uid": {"$ref": "#/components/schemas/Name"},
      "version": {"$ref": "#/components/schemas/Count"},
      "only_unread": {"$ref": "#/components/schemas/Flag"},
      "last_msg_seqs": {"type": "string"},
      "msg_count": {"type": "integer"},
      "exclude_channel_types": {"type": "array", "items": {"$ref": "#/components/schemas/Byte"}},
      "page": {"$ref": "#/components/schemas/Count"},
      "page_size": {"$ref": "#/components/schemas/Count"}}}}}},
   "responses": {
    "200": {
     "description": "Done",
     "content": {"application/json": {"schema": {
      "type": "array",
      "items": {"$ref": "#/components/schemas/Conversation"}}}}},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/conversations/setUnread": {"post": {
   "tags": ["conversations"],
   "summary": "Lowers the count of unread messages",
   "requestBody": {
    "required": true,
    "content": {"application/json": {"schema": {
     "type": "object",
     "required": ["uid", "channel_id", "channel_type"],
     "properties": {
      "uid": {"$ref": "#/components/schemas/Name"},
      "channel_id": {"$ref": "#/components/schemas/Name"},
      "channel_type": {"$ref": "#/components/schemas/Byte"},
      "unread": {"type": "integer"}}}}}},
   "responses": {
    "200": {"$ref": "#/components/responses/Done"},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/conversations/clearUnread": {"post": {
   "tags": ["conversations"],
   "summary": "Marks all as read",
   "requestBody": {
    "required": true,
    "content": {"application/json": {"schema": {"$ref": "#/components/schemas/Chat"}}}},
   "responses": {
    "200": {"$ref": "#/components/responses/Done"},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/conversation/syncByChannels": {"post": {
   "tags": ["conversations"],
   "summary": "Reads the chats that are named",
   "requestBody": {
    "required": true,
    "content": {"application/json": {"schema": {
     "type": "object",
     "required": ["uid", "channels"],
     "properties": {
      "uid": {"$ref": "#/components/schemas/Name"},
      "channels": {"type": "array", "items": {"$ref": "#/components/schemas/Channel"}},
      "msg_count": {"type": "integer"}}}}}},
   "responses": {
    "200": {
     "description": "Done",
     "content": {"application/json": {"schema": {
      "type": "array",
      "items": {"$ref": "#/components/schemas/Conversation"}}}}},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/conversation/channels": {"post": {
   "tags": ["conversations"],
   "summary": "Lists the stored ids of all chats",
   "requestBody": {
    "required": true,
    "content": {"application/json": {"schema": {
     "type": "object",
     "required": ["uid"],
     "properties": {"uid": {"$ref": "#/components/schemas/Name"}}}}}},
   "responses": {
    "200": {
     "description": "Done",
     "content": {"application/json": {"schema": {
      "type": "array",
      "items": {
       "type": "object",
       "required": ["channel_id", "channel_type"],
       "additionalProperties": false,
       "properties": {"channel_id": {"type": "string"}, "channel_type": {"type": "integer"}}}}}}},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/conversations/delete": {"post": {
   "tags": ["conversations"],
   "summary": "Hides a chat until its next message",
   "requestBody": {
    "required": true,
    "content": {"application/json": {"schema": {"$ref": "#/components/schemas/Chat"}}}},
   "responses": {
    "200": {"$ref": "#/components/responses/Done"},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/import/messages": {"post": {
   "tags": ["import"],
   "summary": "Stores messages with their seqs, ids and times",
   "requestBody": {
    "required": true,
    "content": {"application/json": {"schema": {
     "type": "object",
     "properties": {"channels": {
      "type": "array",
      "items": {
       "type": "object",
       "required": ["channel_id", "channel_type"],
       "properties": {
        "channel_id": {"$ref": "#/components/schemas/Name"},
        "channel_type": {"$ref": "#/components/schemas/Byte"},
        "messages": {"type": "array", "items": {"$ref": "#/components/schemas/MovedMessage"}}}},
      "maxItems": 10000}}}}}},
   "responses": {
    "200": {
     "description": "Done",
     "content": {"application/json": {"schema": {"$ref": "#/components/schemas/Imported"}}}},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/import/conversations": {"post": {
   "tags": ["import"],
   "summary": "Overwrites conversations; type 0 is a chat, 1 commands",
   "requestBody": {
    "required": true,
    "content": {"application/json": {"schema": {
     "type": "object",
     "properties": {"conversations": {
      "type": "array",
      "items": {
       "type": "object",
       "required": ["uid", "channel_id", "channel_type"],
       "properties": {
        "uid": {"$ref": "#/components/schemas/Name"},
        "channel_id": {"$ref": "#/components/schemas/Name"},
        "channel_type": {"$ref": "#/components/schemas/Byte"},
        "type": {"type": "integer", "minimum": 0, "maximum": 1},
        "readed_to_msg_seq": {"$ref": "#/components/schemas/Count"},
        "deleted_at_msg_seq": {"$ref": "#/components/schemas/Count"}}},
      "maxItems": 10000}}}}}},
   "responses": {
    "200": {
     "description": "Done",
     "content": {"application/json": {"schema": {"$ref": "#/components/schemas/Imported"}}}},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/import/events": {"post": {
   "tags": ["import"],
   "summary": "Sets the state of streams",
   "requestBody": {
    "required": true,
    "content": {"application/json": {"schema": {
     "type": "object",
     "properties": {"events": {
      "type": "array",
      "items": {
       "type": "object",
       "required": ["channel_id", "channel_type", "client_msg_no"],
       "properties": {
        "channel_id": {"$ref": "#/components/schemas/Name"},
        "channel_type": {"$ref": "#/components/schemas/Byte"},
        "client_msg_no": {"$ref": "#/components/schemas/Name"},
        "event_key": {"$ref": "#/components/schemas/Name"},
        "status": {"type": "string", "enum": ["", "open", "closed", "error", "cancelled"]},
        "msg_event_seq": {"$ref": "#/components/schemas/Count"},
        "event_id": {"$ref": "#/components/schemas/Name"},
        "event_type": {"$ref": "#/components/schemas/Name"},
        "visibility": {"$ref": "#/components/schemas/Name"},
        "occurred_at": {"$ref": "#/components/schemas/Count"},
        "end_reason": {"$ref": "#/components/schemas/Byte"},
        "error": {"type": "string"},
        "snapshot": {"type": "string", "description": "Holds JSON"}}},
      "maxItems": 10000}}}}}},
   "responses": {
    "200": {
     "description": "Done",
     "content": {"application/json": {"schema": {"$ref": "#/components/schemas/Imported"}}}},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/tokens/set": {"post": {
   "tags": ["tokens"],
   "summary": "Makes a token and shows it once; an earlier one of that name ends",
   "requestBody": {
    "required": true,
    "content": {"application/json": {"schema": {
     "type": "object",
     "required": ["name"],
     "properties": {"name": {"type": "string", "pattern": "^[A-Za-z0-9._-]{1,64}$"}}}}}},
   "responses": {
    "200": {
     "description": "Done",
     "content": {"application/json": {"schema": {
      "type": "object",
      "required": ["status", "data"],
      "additionalProperties": false,
      "properties": {
       "status": {"type": "integer"},
       "data": {
        "type": "object",
        "required": ["name", "token"],
        "additionalProperties": false,
        "properties": {"name": {"type": "string"}, "token": {"type": "string"}}}}}}}},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/tokens": {"get": {
   "tags": ["tokens"],
   "summary": "Lists the names of the tokens",
   "responses": {
    "200": {
     "description": "Done",
     "content": {"application/json": {"schema": {"type": "array", "items": {"type": "string"}}}}},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/tokens/remove": {"post": {
   "tags": ["tokens"],
   "summary": "Removes a token",
   "requestBody": {
    "required": true,
    "content": {"application/json": {"schema": {
     "type": "object",
     "required": ["name"],
     "properties": {"name": {"type": "string", "pattern": "^[A-Za-z0-9._-]{1,64}$"}}}}}},
   "responses": {
    "200": {"$ref": "#/components/responses/Done"},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/connz": {"get": {
   "tags": ["node"],
   "summary": "Lists connections; sorts by id, uptime, idle or protoVersion, also with Desc",
   "parameters": [
    {"name": "uid", "in": "query", "schema": {"type": "string"}},
    {"name": "sort", "in": "query", "schema": {"type": "string"}},
    {"name": "offset", "in": "query", "schema": {"$ref": "#/components/schemas/Count"}},
    {"name": "limit", "in": "query", "schema": {"$ref": "#/components/schemas/Count"}},
    {"name": "node_id", "in": "query", "schema": {"$ref": "#/components/schemas/Count"}}],
   "responses": {
    "200": {
     "description": "Done",
     "content": {"application/json": {"schema": {
      "type": "object",
      "required": ["connections", "now", "total", "offset", "limit"],
      "additionalProperties": false,
      "properties": {
       "connections": {"type": "array", "items": {"$ref": "#/components/schemas/Connection"}},
       "now": {"type": "string"},
       "total": {"type": "integer"},
       "offset": {"type": "integer"},
       "limit": {"type": "integer"}}}}}},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/conn/kick": {"post": {
   "tags": ["node"],
   "summary": "Ends a connection with DISCONNECT 12",
   "requestBody": {
    "required": true,
    "content": {"application/json": {"schema": {"$ref": "#/components/schemas/ConnectionName"}}}},
   "responses": {
    "200": {"$ref": "#/components/responses/Done"},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/conn/remove": {"post": {
   "tags": ["node"],
   "summary": "Closes a connection without a word",
   "requestBody": {
    "required": true,
    "content": {"application/json": {"schema": {"$ref": "#/components/schemas/ConnectionName"}}}},
   "responses": {
    "200": {"$ref": "#/components/responses/Done"},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/varz": {"get": {
   "tags": ["node"],
   "summary": "Reads the figures of this node",
   "parameters": [
    {"name": "show", "in": "query", "schema": {"type": "string"}},
    {"name": "conn_limit", "in": "query", "schema": {"$ref": "#/components/schemas/Count"}},
    {"name": "node_id", "in": "query", "schema": {"$ref": "#/components/schemas/Count"}}],
   "responses": {
    "200": {
     "description": "Done",
     "content": {"application/json": {"schema": {
      "type": "object",
      "required": ["server_id", "server_name", "version", "connections", "user_handler_count",
       "user_handler_conn_count", "uptime", "goroutine", "mem", "cpu", "in_msgs", "out_msgs",
       "in_bytes", "out_bytes", "slow_clients", "retry_queue", "tcp_addr", "ws_addr",
       "wss_addr", "manager_addr", "manager_on", "commit", "commit_date", "tree_state",
       "api_url", "manager_uid", "manager_token_on", "conversation_cache_count"],
      "additionalProperties": false,
      "properties": {
       "server_id": {"type": "string"},
       "server_name": {"type": "string"},
       "version": {"type": "string"},
       "connections": {"type": "integer"},
       "user_handler_count": {"type": "integer"},
       "user_handler_conn_count": {"type": "integer"},
       "uptime": {"type": "string"},
       "goroutine": {"type": "integer"},
       "mem": {"$ref": "#/components/schemas/Count"},
       "cpu": {"type": "integer"},
       "in_msgs": {"$ref": "#/components/schemas/Count"},
       "out_msgs": {"$ref": "#/components/schemas/Count"},
       "in_bytes": {"$ref": "#/components/schemas/Count"},
       "out_bytes": {"$ref": "#/components/schemas/Count"},
       "slow_clients": {"type": "integer"},
       "retry_queue": {"type": "integer"},
       "tcp_addr": {"type": "string"},
       "ws_addr": {"type": "string"},
       "wss_addr": {"type": "string"},
       "manager_addr": {"type": "string"},
       "manager_on": {"type": "integer"},
       "commit": {"type": "string"},
       "commit_date": {"type": "string"},
       "tree_state": {"type": "string"},
       "api_url": {"type": "string"},
       "manager_uid": {"type": "string"},
       "manager_token_on": {"type": "integer"},
       "conns": {"type": "array", "items": {"$ref": "#/components/schemas/Connection"}},
       "conversation_cache_count": {"type": "integer"}}}}}},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/varz/setting": {"get": {
   "tags": ["node"],
   "summary": "Says that the extras of the console of v2 are off",
   "responses": {
    "200": {
     "description": "Done",
     "content": {"application/json": {"schema": {
      "type": "object",
      "required": ["logger", "prometheus_on", "stress_on"],
      "additionalProperties": false,
      "properties": {
       "logger": {
        "type": "object",
        "required": ["trace_on", "loki_on"],
        "additionalProperties": false,
        "properties": {"trace_on": {"type": "integer"}, "loki_on": {"type": "integer"}}},
       "prometheus_on": {"type": "integer"},
       "stress_on": {"type": "integer"}}}}}},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/health": {"get": {
   "tags": ["node"],
   "summary": "Says whether all groups work; else 500",
   "security": [],
   "responses": {
    "200": {
     "description": "Done",
     "content": {"application/json": {"schema": {"$ref": "#/components/schemas/Health"}}}},
    "500": {
     "description": "It is not so",
     "content": {"application/json": {"schema": {"$ref": "#/components/schemas/Health"}}}}}}},
  "/healthz": {"get": {
   "tags": ["node"],
   "summary": "Says that the process lives",
   "security": [],
   "responses": {"200": {
    "description": "Done",
    "content": {"application/json": {"schema": {"$ref": "#/components/schemas/Health"}}}}}}},
  "/readyz": {"get": {
   "tags": ["node"],
   "summary": "Says whether the node takes traffic; else 503",
   "security": [],
   "responses": {
    "200": {
     "description": "Done",
     "content": {"application/json": {"schema": {"$ref": "#/components/schemas/Health"}}}},
    "503": {
     "description": "It is not so",
     "content": {"application/json": {"schema": {"$ref": "#/components/schemas/Health"}}}}}}},
  "/metrics": {"get": {
   "tags": ["node"],
   "summary": "Gives the metrics as Prometheus text",
   "responses": {
    "200": {"description": "Done", "content": {"text/plain": {"schema": {"type": "string"}}}},
    "4XX": {"$ref": "#/components/responses/Refused"}}}},
  "/docs/openapi.json": {"get": {
   "tags": ["node"],
   "summary": "Describes every field of these calls",
   "responses": {
    "200": {"description": "Done", "content": {"application/json": {"schema": {"type": "object"}}}},
    "4XX": {"$ref": "#/components/responses/Refused"}}}}},
 "components": {
  "securitySchemes": {"token": {"type": "apiKey", "in": "header", "name": "token"}},
  "responses": {
   "Done": {
    "description": "Done",
    "content": {"application/json": {"schema": {"$ref": "#/components/schemas/Status"}}}},
   "Refused": {
    "description": "400: refused or failed; 401: no manager token",
    "content": {"application/json": {"schema": {"$ref": "#/components/schemas/Refusal"}}}}},
  "schemas": {
   "Name": {"type": "string", "maxLength": 1024, "description": "At most 1,024 bytes, no NUL"},
   "Names": {"type": "array", "items": {"$ref": "#/components/schemas/Name"}},
   "Flag": {"type": "integer", "description": "1 is yes"},
   "Byte": {"type": "integer", "minimum": 0, "maximum": 255},
   "Count": {"type": "integer", "format": "int64", "minimum": 0},
   "Payload": {"type": "string", "format": "byte"},
   "Header": {
    "type": "object",
    "properties": {
     "no_persist": {"$ref": "#/components/schemas/Flag"},
     "red_dot": {"$ref": "#/components/schemas/Flag"},
     "sync_once": {"$ref": "#/components/schemas/Flag"}}},
   "Channel": {
    "type": "object",
    "required": ["channel_id", "channel_type"],
    "properties": {
     "channel_id": {"$ref": "#/components/schemas/Name"},
     "channel_type": {"$ref": "#/components/schemas/Byte"}}},
   "ChannelUids": {
    "type": "object",
    "required": ["channel_id", "channel_type"],
    "properties": {
     "channel_id": {"$ref": "#/components/schemas/Name"},
     "channel_type": {"$ref": "#/components/schemas/Byte"},
     "uids": {"$ref": "#/components/schemas/Names"}}},
   "Chat": {
    "type": "object",
    "required": ["uid", "channel_id", "channel_type"],
    "properties": {
     "uid": {"$ref": "#/components/schemas/Name"},
     "channel_id": {"$ref": "#/components/schemas/Name"},
     "channel_type": {"$ref": "#/components/schemas/Byte"}}},
   "ConnectionName": {
    "type": "object",
    "required": ["uid", "conn_id"],
    "properties": {
     "uid": {"$ref": "#/components/schemas/Name"},
     "conn_id": {"$ref": "#/components/schemas/Count"},
     "node_id": {"$ref": "#/components/schemas/Count"},
     "op_node_id": {"$ref": "#/components/schemas/Count"}}},
   "Status": {
    "type": "object",
    "required": ["status"],
    "additionalProperties": false,
    "properties": {"status": {"type": "integer"}}},
   "Refusal": {
    "type": "object",
    "required": ["msg", "status"],
    "additionalProperties": false,
    "properties": {"msg": {"type": "string"}, "status": {"type": "integer"}}},
   "Health": {
    "type": "object",
    "required": ["status"],
    "additionalProperties": false,
    "properties": {
     "status": {"type": "string"},
     "message": {"type": "string"},
     "reason": {"type": "string"},
     "detail": {"type": "string"},
     "missing": {"type": "string"}}},
   "Imported": {
    "type": "object",
    "required": ["status", "data"],
    "additionalProperties": false,
    "properties": {
     "status": {"type": "integer"},
     "data": {
      "type": "object",
      "required": ["imported"],
      "additionalProperties": false,
      "properties": {"imported": {"type": "integer"}}}}},
   "Message": {
    "type": "object",
    "required": ["header", "setting", "message_id", "message_idstr", "client_msg_no", "message_seq",
     "from_uid", "channel_id", "channel_type", "expire", "timestamp", "payload"],
    "additionalProperties": false,
    "properties": {
     "header": {"$ref": "#/components/schemas/Header"},
     "setting": {"type": "integer"},
     "message_id": {"$ref": "#/components/schemas/Count"},
     "message_idstr": {"type": "string"},
     "client_msg_no": {"type": "string"},
     "end": {"type": "integer"},
     "end_reason": {"type": "integer"},
     "error": {"type": "string"},
     "stream_data": {"$ref": "#/components/schemas/Payload"},
     "event_meta": {"$ref": "#/components/schemas/EventMeta"},
     "event_sync_hint": {
      "type": "object",
      "required": ["client_msg_no", "from_msg_event_seq"],
      "additionalProperties": false,
      "properties": {"client_msg_no": {"type": "string"}, "from_msg_event_seq": {"type": "integer"}}},
     "message_seq": {"type": "integer"},
     "from_uid": {"type": "string"},
     "channel_id": {"type": "string"},
     "channel_type": {"type": "integer"},
     "topic": {"type": "string"},
     "expire": {"type": "integer"},
     "timestamp": {"type": "integer"},
     "payload": {"$ref": "#/components/schemas/Payload"}}},
   "EventMeta": {
    "type": "object",
    "required": ["has_events", "completed"],
    "additionalProperties": false,
    "properties": {
     "has_events": {"type": "boolean"},
     "completed": {"type": "boolean"},
     "event_version": {"type": "integer"},
     "last_msg_event_seq": {"type": "integer"},
     "event_count": {"type": "integer"},
     "open_event_count": {"type": "integer"},
     "events": {
      "type": "array",
      "items": {
       "type": "object",
       "required": ["event_key", "status"],
       "additionalProperties": false,
       "properties": {
        "event_key": {"type": "string"},
        "status": {"type": "string"},
        "last_msg_event_seq": {"type": "integer"},
        "snapshot": {},
        "end_reason": {"type": "integer"},
        "error": {"type": "string"}}}}}},
   "Found": {"oneOf": [{"$ref": "#/components/schemas/Message"}, {"$ref": "#/components/schemas/Status"}]},
   "Page": {
    "type": "object",
    "required": ["start_message_seq", "end_message_seq", "more", "messages"],
    "additionalProperties": false,
    "properties": {
     "start_message_seq": {"type": "integer"},
     "end_message_seq": {"type": "integer"},
     "more": {"type": "integer"},
     "missing_seqs": {"type": "array", "items": {"type": "integer"}},
     "messages": {"type": "array", "items": {"$ref": "#/components/schemas/Message"}}}},
   "Conversation": {
    "type": "object",
    "required": ["channel_id", "channel_type", "unread", "timestamp", "last_msg_seq",
     "last_client_msg_no", "offset_msg_seq", "readed_to_msg_seq", "version", "recents"],
    "additionalProperties": false,
    "properties": {
     "channel_id": {"type": "string"},
     "channel_type": {"type": "integer"},
     "unread": {"type": "integer"},
     "timestamp": {"type": "integer"},
     "last_msg_seq": {"type": "integer"},
     "last_client_msg_no": {"type": "string"},
     "offset_msg_seq": {"type": "integer"},
     "readed_to_msg_seq": {"type": "integer"},
     "version": {"$ref": "#/components/schemas/Count"},
     "recents": {"type": "array", "items": {"$ref": "#/components/schemas/Message"}}}},
   "Addresses": {
    "type": "object",
    "required": ["tcp_addr", "ws_addr", "wss_addr"],
    "additionalProperties": false,
    "properties": {
     "tcp_addr": {"type": "string"},
     "ws_addr": {"type": "string"},
     "wss_addr": {"type": "string"},
     "uids": {"$ref": "#/components/schemas/Names"}}},
   "Connection": {
    "description": "The fields in_... and out_... are not counted: they are always 0",
    "type": "object",
    "required": ["id", "uid", "ip", "port", "last_activity", "uptime", "idle", "pending_bytes",
     "in_msgs", "out_msgs", "in_msg_bytes", "out_msg_bytes", "in_packets", "out_packets",
     "in_packet_bytes", "out_packet_bytes", "device", "device_id", "version",
     "proxy_type_format", "leader_id", "node_id"],
    "additionalProperties": false,
    "properties": {
     "id": {"$ref": "#/components/schemas/Count"},
     "uid": {"type": "string"},
     "ip": {"type": "string"},
     "port": {"type": "integer"},
     "last_activity": {"type": "string"},
     "uptime": {"type": "string"},
     "idle": {"type": "string"},
     "pending_bytes": {"type": "integer"},
     "in_msgs": {"type": "integer"},
     "out_msgs": {"type": "integer"},
     "in_msg_bytes": {"type": "integer"},
     "out_msg_bytes": {"type": "integer"},
     "in_packets": {"type": "integer"},
     "out_packets": {"type": "integer"},
     "in_packet_bytes": {"type": "integer"},
     "out_packet_bytes": {"type": "integer"},
     "device": {"type": "string"},
     "device_id": {"type": "string"},
     "version": {"type": "integer"},
     "proxy_type_format": {"type": "string"},
     "leader_id": {"type": "integer"},
     "node_id": {"type": "integer"}}},
   "MovedMessage": {
    "type": "object",
    "required": ["message_seq", "timestamp"],
    "properties": {
     "header": {"$ref": "#/components/schemas/Header"},
     "setting": {"$ref": "#/components/schemas/Byte"},
     "message_id": {"$ref": "#/components/schemas/Count"},
     "message_idstr": {"type": "string"},
     "client_msg_no": {"type": "string"},
     "message_seq": {"type": "integer", "minimum": 1, "maximum": 4294967295},
     "from_uid": {"$ref": "#/components/schemas/Name"},
     "topic": {"type": "string"},
     "expire": {"$ref": "#/components/schemas/Count"},
     "timestamp": {"type": "integer", "minimum": 1, "maximum": 4294967295},
     "payload": {"$ref": "#/components/schemas/Payload"}}}}}}
)json"
