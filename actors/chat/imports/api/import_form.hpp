#pragma once

#include "actors/http/api/json/json_body.hpp"
#include "messages/basics/ids.hpp"

#include <span>
#include <string>
#include <string_view>

namespace jindou::actors::http {

/// The checks that all import calls share. They reject what would be lost. With
/// `from_v2`, a body has the data of WuKongIM v2, which is stored as it is,
/// because nobody can correct it. Pure.
class import_form {
public:
  explicit import_form(json_fields& body) : from_v2_(body.flag("from_v2")) {
    // nop
  }

  bool is_from_v2() const {
    return from_v2_;
  }

  /// Returns the stored id for a channel whose uids can have either order.
  channel_key stored(channel_key x) const;

  /// Reads a channel that has messages. A one-to-one chat must name two users.
  channel_key read_chat(json_fields& x) const;

  /// Rejects the `uid` of the field `name` if it could never log in.
  void need_user(json_fields& x, std::string_view name,
                 std::string_view uid) const;

  /// Rejects each field with a value that is not in `known`.
  void need_only(json_fields& x, std::span<const std::string_view> known) const;

private:
  bool from_v2_;
};

} // namespace jindou::actors::http
