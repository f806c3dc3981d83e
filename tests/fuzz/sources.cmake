# The targets, then what each half of the build needs beside them.
set(targets
    link_frames link_stream shell_tables
    addresses apply_log blocks config crypto forwarded frame_stream frames
    client_payloads grpc_responses
    client_requests file_inputs
    http_body http_head http_query journal json_frames json_stream json_text log_tail
    jwt_inputs
    member_records move_inputs presence_updates raft_records session_journals wk_yaml
    proxy records remote_pushes rows search_and_users
    webhook_answers websocket_request websocket_stream word_lists)
set(sources golden.cpp log_records.cpp)
foreach(target ${targets})
  list(APPEND sources ${target}.cpp)
endforeach()

# Sources of the rooms that decode: no actor, no socket.
set(decoders
    actors/basics/http_client/http_request.cpp actors/basics/http_client/url.cpp
    actors/basics/http_client/grpc_call.cpp actors/http/webhooks/verdicts.cpp
    actors/basics/net/address_list.cpp actors/basics/net/forwarded_client.cpp
    actors/pools/channel/push_codec.cpp actors/gateway/inbox.cpp
    actors/gateway/json_inbox.cpp actors/basics/net/proxy_header.cpp
    actors/basics/net/websocket_framing.cpp
    actors/basics/net/websocket_handshake.cpp
    actors/http/api/conversations/conversation_list.cpp actors/node_api/unread.cpp
    actors/http/webhooks/presence/session_records.cpp
    actors/http/api/messages/history_page.cpp
    actors/http/api/json/json_body.cpp
    actors/http/api/json/message_json.cpp
    actors/http/api/conversations/newest_conversations.cpp
    actors/http/api/json/json_text.cpp
    actors/http/api/api_error.cpp actors/http/api/user_rule.cpp
    actors/http/api/client/client_credentials.cpp
    messages/basics/origins.cpp
    actors/http/api/node/connection_list.cpp actors/sessions/session_table.cpp
    actors/http/api/streams/event_requests.cpp
    actors/http/api/json/json_member.cpp
    actors/http/api/import/import_requests.cpp
    actors/http/api/import/imported_state.cpp
    actors/http/api/request_fields.cpp
    actors/http/api/streams/stream_json.cpp
    actors/http/api/messages/wanted_messages.cpp
    actors/http/api/messages/outgoing.cpp actors/http/server/query.cpp
    actors/http/server/request_head.cpp
    actors/http/api/channels/channel_requests.cpp
    actors/http/api/users/user_requests.cpp
    actors/http/api/messages/send_requests.cpp
    actors/http/api/messages/command_requests.cpp)
list(APPEND decoders
     configs/src/address.cpp configs/src/ini_reader.cpp configs/src/manual.cpp
     configs/src/option_table.cpp configs/src/options.cpp
     configs/src/scalar.cpp configs/src/strict_load.cpp configs/src/time_of_day.cpp configs/src/value.cpp
     configs/src/configuration.cpp configs/src/environment.cpp
     configs/src/wukongim/conversion.cpp configs/src/wukongim/settings.cpp
     configs/src/wukongim/table.cpp configs/src/wukongim/translation.cpp
     configs/src/wukongim/values.cpp)
list(APPEND decoders
     actors/inspection/port/envelope.cpp cluster/link/basp/basp_reader.cpp
     cluster/link/frame.cpp cluster/link/handshake.cpp cluster/link/peer_transport.cpp
     cluster/link/admission.cpp cluster/link/link_setup.cpp
     cluster/link/inbound.cpp cluster/link/outbound.cpp messages/peers/peer_address.cpp)
list(APPEND decoders
     messages/basics/channel_id.cpp messages/log/commands/command.cpp messages/basics/errc.cpp
     messages/raft/membership.cpp messages/options.cpp messages/basics/visible_text.cpp
     messages/log/entries/record.cpp messages/wire/base64.cpp messages/wire/codec.cpp
     messages/wire/crypto.cpp messages/wire/json_reader.cpp
     messages/wire/json_copy.cpp messages/wire/json_text.cpp
     messages/wire/jsonrpc_decode.cpp messages/wire/jsonrpc_encode.cpp
     messages/wire/jsonrpc_fields.cpp messages/wire/jsonrpc_params.cpp
     messages/wire/jsonrpc_scanner.cpp messages/log/commands/command_any.cpp)
list(APPEND decoders
     storage/state/formats/block.cpp
     storage/state/formats/expired_seqs.cpp
     storage/state/formats/revision_rows.cpp storage/state/reads/revision_reads.cpp
     messages/log/state/retention.cpp messages/log/state/revision.cpp messages/wire/sha256.cpp
     storage/state/formats/erasure_row.cpp storage/state/formats/stream_origins.cpp
     storage/state/formats/stream_holders.cpp
     storage/state/formats/dedupe_ring.cpp storage/state/formats/head.cpp
     storage/state/checkpoints/journal.cpp
     tests/support/memory_tables.cpp storage/sqlite.cpp storage/sqlite_pages.cpp
     storage/start/tail_scan.cpp
     messages/log/state/duplicate_window.cpp storage/repair/repair_record.cpp
     storage/snapshots/unused_reps.cpp
     storage/error.cpp storage/schema/replica_rows.cpp storage/start/start_report.cpp)
list(APPEND decoders
     actors/sessions/presence/presence_feed.cpp actors/sessions/presence/presence_state.cpp
     actors/sessions/presence/presence_update.cpp actors/sessions/presence/remote_rows.cpp
     actors/services/watching/user_presence.cpp actors/services/watching/watch_command.cpp)
list(APPEND decoders
     messages/basics/secret_text.cpp messages/basics/text_encoding.cpp
     actors/sessions/jwt/algorithm.cpp actors/sessions/jwt/pem.cpp
     actors/sessions/jwt/claims.cpp actors/basics/json/base64url.cpp actors/basics/json/json_tree.cpp
     actors/sessions/jwt/keys.cpp actors/basics/net/pem_blocks.cpp
     actors/sessions/jwt/rejection.cpp actors/sessions/jwt/token.cpp actors/sessions/rules/login_rules.cpp)
list(APPEND decoders
     apps/move/json_values.cpp apps/move/v2/log_entries.cpp apps/move/v2/old_state.cpp
     apps/move/v2/state_file.cpp)
list(APPEND decoders
     actors/pools/channel/permission.cpp actors/http/api/edits/edit_requests.cpp
     actors/http/api/edits/update_feed.cpp actors/http/api/search/user_search.cpp
     actors/http/api/catch_up/sync_cursor.cpp actors/http/api/edits/message_extras.cpp
     messages/search/search_payload.cpp messages/search/search_text.cpp
     messages/search/text_folder.cpp
     actors/http/api/reactions/reaction_requests.cpp messages/reactions/mentions.cpp
     storage/state/reads/reaction_reads.cpp
     actors/http/api/social/social_requests.cpp messages/log/commands/social_commands.cpp
     messages/users/social_rules.cpp storage/state/reads/social_reads.cpp
     actors/http/api/files/file_requests.cpp
     messages/basics/bucket_url.cpp
     actors/http/api/marks/mark_requests.cpp storage/state/reads/mark_reads.cpp
     messages/reactions/emoji.cpp
     messages/users/erasure_job.cpp messages/users/user_export.cpp
     messages/wire/strict_payload.cpp messages/wire/update_events.cpp)
list(APPEND decoders
     actors/http/api/console/browser_checks.cpp apps/move/v2/old_messages.cpp
     messages/tables/feature_rows.cpp messages/tables/feature_tables.cpp
     messages/tables/replicated_limits.cpp
     messages/users/read_rule.cpp storage/state/reads/table_reads.cpp)

list(APPEND decoders
     actors/http/api/messages/brief_form.cpp messages/moderation/number_list.cpp
     messages/moderation/json_words.cpp messages/moderation/shown_markdown.cpp
     messages/moderation/term_finder.cpp messages/moderation/whole_words.cpp
     messages/moderation/word_beginnings.cpp messages/moderation/word_forms.cpp
     messages/moderation/word_lines.cpp messages/moderation/word_list.cpp)

list(APPEND decoders
     actors/http/server/transfers/byte_range.cpp
     actors/http/server/transfers/transfer_address.cpp messages/basics/percent_encoding.cpp
     messages/files/file_keys.cpp messages/files/file_status.cpp messages/files/file_tables.cpp
     messages/files/payload_keys.cpp storage/state/reads/file_reads.cpp)

# `apply` reaches every rule, so a new file of rules needs no entry here.
file(GLOB rules RELATIVE "${PROJECT_SOURCE_DIR}" "${PROJECT_SOURCE_DIR}/storage/state/rules/*.cpp")
list(APPEND decoders ${rules} messages/log/state/stream_result.cpp
     storage/users/user_rows.cpp storage/users/user_scan.cpp)

# A whole host, which is pure.
file(GLOB_RECURSE host RELATIVE "${PROJECT_SOURCE_DIR}" "${PROJECT_SOURCE_DIR}/cluster/raft/*.cpp"
     "${PROJECT_SOURCE_DIR}/cluster/member/*.cpp")
list(APPEND decoders
     ${host} cluster/flush_queue.cpp cluster/host.cpp cluster/hosted_replica.cpp
     cluster/replica_set.cpp cluster/slot_table.cpp cluster/snapshot.cpp
     messages/peers/member_list.cpp messages/peers/member_profile.cpp
     messages/peers/member_request.cpp
     messages/raft/cache_validity.cpp messages/raft/feature_level.cpp
     messages/raft/raft_snapshot.cpp messages/raft/target_level.cpp)

if(NOT JINDOU_FUZZ)
  list(APPEND sources seeds_test.cpp)
endif()
