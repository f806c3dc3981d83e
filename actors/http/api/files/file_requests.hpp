#pragma once

#include "actors/http/api/json/json_body.hpp"
#include "messages/basics/ids.hpp"

#include <cstdint>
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
};

file_forward_request parse_file_forward(json_fields& x);

} // namespace jindou::actors::http
