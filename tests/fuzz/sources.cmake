# The fuzz targets, and the sources that they share.
set(targets
    link_frames link_stream shell_tables
    addresses apply_log blocks config crypto forwarded frame_stream frames
    client_payloads grpc_responses
    client_requests file_inputs
    http_body http_head http_query journal json_frames json_stream json_text log_tail
    backup_frames jwt_inputs
    member_records move_inputs presence_updates raft_records session_journals wk_yaml
    proxy records remote_pushes rows search_and_users
    webhook_answers websocket_request websocket_stream word_lists)
set(sources golden.cpp log_records.cpp)
foreach(target ${targets})
  list(APPEND sources ${target}.cpp)
endforeach()

if(NOT JINDOU_FUZZ)
  list(APPEND sources seeds_test.cpp)
endif()
