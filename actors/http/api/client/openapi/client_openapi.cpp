#include "actors/http/api/client/openapi/client_openapi.hpp"

#include "actors/http/api/openapi.hpp"
#include "actors/http/api/routes.hpp"

#include <nlohmann/json.hpp>

#include <set>
#include <utility>

namespace jindou::actors::http {

namespace {

using api_json = nlohmann::json;

/// What the client API does not share with the manager API.
constexpr std::string_view client_frame = R"({
 "openapi": "3.0.3",
 "info": {
  "title": "jindou client API",
  "version": "1",
  "description": "The manual describes it in docs/clients/client-api.md."},
 "security": [{"bearer": []}, {"bearer": [], "uid": [], "deviceFlag": []}],
 "components": {
  "securitySchemes": {
   "bearer": {"type": "http", "scheme": "bearer",
    "description": "A JWT, or a token from `POST /user/token`."},
   "uid": {"type": "apiKey", "in": "header", "name": "X-Uid",
    "description": "The user of a stored token, percent-encoded."},
   "deviceFlag": {"type": "apiKey", "in": "header", "name": "X-Device-Flag",
    "description": "The device flag of a stored token."}},
  "responses": {"ClientError": {
   "description": "The call was rejected or has failed.",
   "content": {"application/json": {"schema":
    {"$ref": "#/components/schemas/ClientError"}}}}},
  "schemas": {"ClientError": {
   "type": "object",
   "required": ["status", "code", "msg", "outcome"],
   "properties": {
    "status": {"type": "integer", "description": "The HTTP status."},
    "code": {"type": "string", "description": "The reason, for programs."},
    "outcome": {"type": "string", "enum": ["final", "not_done", "unknown"],
     "description": "Whether to repeat the call, as in the manager API."},
    "reason": {"type": "integer", "description": "The veto's reason code."},
    "msg": {"type": "string", "description": "The reason, for people."}}}}}})";

/// Follows references, also one that is wrapped to give it a description.
const api_json& resolved_in(const api_json& all, const api_json& x) {
  if (x.contains("allOf"))
    return resolved_in(all, x["allOf"][0]);
  if (!x.contains("$ref"))
    return x; // NOLINT(bugprone-return-const-ref-from-parameter): part of `all`
  const api_json::json_pointer to{x["$ref"].get<std::string>().substr(1)};
  return resolved_in(all, all.at(to));
}

/// Copies the schema of a field, with the limit of the client API.
api_json limited_schema(const api_json& all, const api_json& schema,
                        std::int64_t most) {
  if (most == 0)
    return schema;
  auto res = resolved_in(all, schema);
  const auto type = res.value("type", "");
  res[type == "array"    ? "maxItems"
      : type == "string" ? "maxLength"
                         : "maximum"] = most;
  res["description"] = schema.value("description", "")
                       + " In the client API, the limit is "
                       + std::to_string(most) + ".";
  return res;
}

api_json client_request_schema(const api_json& all, const api_json& operation,
                               const user_rule& call) {
  api_json res{{"type", "object"},
               {"additionalProperties", false},
               {"properties", api_json::object()}};
  if (call.fields.empty())
    return res;
  const auto& body = resolved_in(all, operation.at("requestBody"));
  const auto& whole
    = resolved_in(all, body.at("content").at("application/json").at("schema"));
  for (const auto& [name, most] : call.fields)
    res["properties"][std::string{name}]
      = limited_schema(all, whole.at("properties").at(std::string{name}), most);
  for (const auto& name : whole.value("required", api_json::array()))
    if (res["properties"].contains(name))
      res["required"].push_back(name);
  return res;
}

api_json client_operation(const api_json& all, const route& call) {
  const auto& from = all.at("paths").at(std::string{call.path}).front();
  api_json res;
  for (const auto* name : {"operationId", "tags", "summary", "description"})
    res[name] = from.at(name);
  res["requestBody"]["required"] = true;
  res["requestBody"]["content"]["application/json"]["schema"]
    = client_request_schema(all, from, *call.users);
  auto& responses = res["responses"];
  responses["200"] = resolved_in(all, from.at("responses").at("200"));
  responses["200"]["headers"]["X-WK-Content-Epoch"]
    = api_json::parse(R"({"schema": {"type": "string"}})");
  for (const auto* status : {"4XX", "503"})
    responses[status]["$ref"] = "#/components/responses/ClientError";
  return res;
}

/// Describes message ids as strings (`http_call::ids`), and collects the
/// schemas that `x` refers to.
void adapt_to_clients(api_json& x, std::set<std::string>& schemas) {
  constexpr std::string_view prefix = "#/components/schemas/";
  if (x.contains("message_id") && x.contains("message_idstr"))
    x["message_id"] = x["message_idstr"];
  if (x.contains("$ref"))
    if (const auto to = x["$ref"].get<std::string>(); to.starts_with(prefix))
      schemas.insert(to.substr(prefix.size()));
  for (auto& inner : x)
    if (inner.is_structured())
      adapt_to_clients(inner, schemas);
}

std::string derive_client_openapi() {
  const auto all = api_json::parse(openapi_text());
  auto res = api_json::parse(client_frame);
  for (const auto& call : routes())
    if (call.users)
      res["paths"][std::string{call.user_path}]["post"]
        = client_operation(all, call);
  std::set<std::string> needed;
  adapt_to_clients(res["paths"], needed);
  auto& schemas = res["components"]["schemas"];
  while (!needed.empty()) {
    const auto name = needed.extract(needed.begin()).value();
    if (schemas.contains(name))
      continue;
    schemas[name] = all.at("components").at("schemas").at(name);
    adapt_to_clients(schemas[name], needed);
  }
  return res.dump(1);
}

} // namespace

const std::string& client_openapi_text() {
  static const auto text = derive_client_openapi();
  return text;
}

} // namespace jindou::actors::http
