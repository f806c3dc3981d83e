#pragma once

#include "tests/fuzz/target.hpp"

namespace jindou::fuzz {

/// Every target; a new one is added here and in `sources.cmake`.
inline const target* const all_targets[]
  = {&frames,          &frame_stream,      &crypto,
     &json_frames,     &json_text,         &json_stream,
     &proxy,           &websocket_stream,  &http_head,
     &http_body,       &websocket_request, &http_query,
     &link_frames,     &link_stream,       &shell_tables,
     &addresses,       &forwarded,         &config,
     &records,         &log_tail,          &apply_log,
     &blocks,          &journal,           &rows,
     &remote_pushes,   &presence_updates,  &webhook_answers,
     &raft_records,    &member_records,    &wk_yaml,
     &move_inputs,     &session_journals,  &grpc_responses,
     &client_payloads, &jwt_inputs,        &search_and_users,
     &client_requests, &file_inputs,       &word_lists,
     &backup_frames};

} // namespace jindou::fuzz
