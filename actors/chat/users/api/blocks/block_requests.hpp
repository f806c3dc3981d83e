#pragma once

#include "actors/http/api/json/json_body.hpp"
#include "messages/chat/users/privacy_commands.hpp"
#include "messages/chat/users/privacy_tables.hpp"

#include <cstddef>
#include <optional>
#include <string>

/// The requests of the calls for blocks and privacy settings. Pure.
namespace jindou::actors::http {

/// POST /user/block.
command::block_put parse_block(json_fields& x);

/// POST /user/block_group.
struct group_block_request {
  keyed::blocked_group_row row;
  bool blocked = false;
};

group_block_request parse_group_block(json_fields& x);

/// Asks for a page of a list that belongs to the user `uid`.
struct own_page_request {
  std::string uid;
  std::string after;
  std::size_t limit = 0;
};

/// POST /user/blocks, /user/blocked_groups and /conversation/drafts.
own_page_request parse_own_page(json_fields& x);

/// POST /user/privacy. A setting without a value stays as it is.
struct privacy_request {
  std::string uid;
  std::optional<bool> hide_read_marks = {};
  std::optional<bool> only_contacts_add = {};
};

privacy_request parse_privacy(json_fields& x);

} // namespace jindou::actors::http
