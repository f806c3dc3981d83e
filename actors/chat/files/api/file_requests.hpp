#pragma once

#include "actors/http/api/json/json_body.hpp"
#include "messages/basics/ids.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

/// The requests of the calls for files. Pure.
namespace jindou::actors::http {

/// POST /file/upload.
struct upload_request {
  std::string uid;
  /// It has its stored id, or is a foreign chat.
  channel_key channel;
  std::uint64_t size = 0;
  /// Printable ASCII without leading, trailing or repeated spaces.
  std::string content_type = {};
  /// The caller promises that the key will stand in clear text in a stored
  /// message of the channel, or in its logo.
  bool is_tracked = false;
  /// The key of an unfinished upload of the same file, or "".
  std::string key = {};
};

upload_request parse_upload(json_fields& x);

/// POST /file/link.
struct link_request {
  struct file {
    std::string key;
    /// The name under which a browser saves the file. It may be empty.
    std::string name;
  };

  /// It is empty if the back end asks for itself.
  std::string uid;
  /// It has its stored id, or is a foreign chat.
  channel_key channel;
  std::vector<file> files = {};
};

link_request parse_link(json_fields& x);

/// POST /file/forward.
struct file_forward_request {
  std::string uid;
  /// Both have their stored ids, or are foreign chats.
  channel_key to;
  channel_key from;
  std::string key;
  bool is_tracked = false;
  /// The handler sets it to the size of a file that has no hold.
  std::optional<std::uint64_t> unheld_size = {};
};

file_forward_request parse_file_forward(json_fields& x);

/// POST /file/delete.
struct file_delete_request {
  std::string key;
  /// It has its stored id. Without it, the file is taken from all holders.
  std::optional<channel_key> channel = {};
};

file_delete_request parse_file_delete(json_fields& x);

} // namespace jindou::actors::http
