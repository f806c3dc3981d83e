// The causes of rejected logins in the user history. `causes.ts` adds the other causes.
import type { Phrase } from './phrase';

export const loginCauses: Record<string, [name: Phrase, advice: Phrase]> = {
  // Tokens
  wrong_token: [
    ['Wrong token', '令牌错误'],
    [
      'The token differs from the one that the back end has stored for this device flag. The app ' +
        'must fetch the current token.',
      '令牌与后端为该设备标识保存的令牌不一致。应用需要重新获取令牌。',
    ],
  ],
  no_token: [
    ['No token', '缺少令牌'],
    [
      'The app has sent an empty token. It must fetch one first.',
      '应用发送了空令牌，需要先获取令牌。',
    ],
  ],
  unknown_user: [
    ['Unknown user', '用户不存在'],
    [
      'No token is stored for this uid. Check its spelling, and that the back end calls ' +
        '/user/token.',
      '该 UID 没有已保存的令牌。请检查拼写，并确认后端调用了 /user/token。',
    ],
  ],
  wrong_device_flag: [
    ['No token for this device flag', '该设备标识没有令牌'],
    [
      'The app and the back end must use the same device flag: 0 (app), 1 (web) or 2 (PC).',
      '应用和后端必须使用相同的设备标识：0（App）、1（Web）或 2（PC）。',
    ],
  ],
  logged_out: [
    ['Device was logged out', '设备已退出登录'],
    [
      'The back end has removed the token of this device. The user must sign in to your app again.',
      '后端已删除该设备的令牌。用户需要重新登录应用。',
    ],
  ],
  user_banned: [
    ['User is banned', '用户已被封禁'],
    [
      'An operator or the back end can lift the ban, and so can a moderator if a moderator has ' +
        'set it.',
      '运维人员或后端可以解除封禁。如果是审核员封禁的，审核员也可以解除。',
    ],
  ],
  invalid_name: [
    ['Invalid uid or device id', 'UID 或设备 ID 无效'],
    [
      'It is too long, is reserved, or has a forbidden character such as @, # or &.',
      '名称过长、属于保留名称，或含有 @、#、& 等禁用字符。',
    ],
  ],
  bad_client_key: [
    ['Invalid client key', '客户端密钥无效'],
    [
      'The app has sent no valid key for the encryption. Check its SDK.',
      '应用未发送有效的加密密钥。请检查其 SDK。',
    ],
  ],
  too_many_connections: [
    ['Too many connections', '连接过多'],
    [
      'The user has moderation.user-connections-max connections. One of them must end first.',
      '该用户的连接数已达到 moderation.user-connections-max。需要先结束其中一个连接。',
    ],
  ],
  too_many_failures: [
    ['Too many failed logins', '登录失败次数过多'],
    [
      'Too many logins from this IP address have failed. Fix their cause, and try again later.',
      '来自该 IP 地址的登录失败过多。请先解决失败原因，稍后重试。',
    ],
  ],

  // JWTs
  jwt_expired: [
    ['Expired JWT', 'JWT 已过期'],
    [
      'The app must fetch a new token. If new tokens fail too, check the clock of their signer.',
      '应用需要获取新令牌。如果新令牌也失败，请检查签发方的时钟。',
    ],
  ],
  jwt_unknown_key: [
    ['Unknown JWT key', 'JWT 密钥未知'],
    [
      'The key set has no key for this token. Check that the app uses the right identity provider.',
      '密钥集中没有该令牌的密钥。请确认应用使用了正确的身份提供方。',
    ],
  ],
  jwt_bad_signature: [
    ['Wrong JWT signature', 'JWT 签名错误'],
    [
      'The signer and the node use different keys, or the token was changed.',
      '签发方与节点使用的密钥不同，或令牌被修改过。',
    ],
  ],
  jwt_revoked: [
    ['Revoked JWT', 'JWT 已吊销'],
    [
      'The token was issued before a logout, an erasure or a restore. The app needs a new one.',
      '令牌签发于退出登录、数据擦除或备份恢复之前。应用需要新令牌。',
    ],
  ],
  jwt_not_yet_valid: [
    ['JWT is not valid yet', 'JWT 尚未生效'],
    [
      'The claim iat or nbf is in the future. Both count seconds.',
      'iat 或 nbf 是未来的时间。两者的单位都是秒。',
    ],
  ],
  jwt_life_too_long: [
    ['JWT lasts too long', 'JWT 有效期过长'],
    [
      'The claims exp and iat are more than jwt.life-max apart.',
      'exp 与 iat 的间隔超过了 jwt.life-max。',
    ],
  ],
  jwt_wrong_uid: [
    ['JWT of another user', 'JWT 属于其他用户'],
    ['The app names another uid than the token does.', '应用提供的 UID 与令牌中的不一致。'],
  ],
  jwt_invalid_uid: [
    ['Invalid uid in the JWT', 'JWT 中的 UID 无效'],
    [
      'The claim that jwt.uid-claim names is not a valid uid.',
      'jwt.uid-claim 指定的声明不是有效的 UID。',
    ],
  ],
  jwt_reserved_uid: [
    ['Reserved uid', '保留的 UID'],
    ['The manager and system accounts cannot use a JWT.', '管理员账号和系统账号不能使用 JWT。'],
  ],
  jwt_wrong_issuer: [
    ['Wrong JWT issuer', 'JWT 签发方错误'],
    ['The claim iss differs from jwt.issuer.', 'iss 与 jwt.issuer 不一致。'],
  ],
  jwt_wrong_audience: [
    ['Wrong JWT audience', 'JWT 受众错误'],
    ['The claim aud does not name jwt.audience.', 'aud 不包含 jwt.audience。'],
  ],
  jwt_missing_claim: [
    ['JWT lacks a claim', 'JWT 缺少声明'],
    ['The token needs exp, iat and the uid.', '令牌必须包含 exp、iat 和 UID。'],
  ],
  jwt_wrong_algorithm: [
    ['Wrong JWT algorithm', 'JWT 算法错误'],
    ['The header alg does not name the algorithm of the key.', '头部 alg 与密钥的算法不一致。'],
  ],
  jwt_critical_header: [
    ['Unsupported JWT header', '不支持的 JWT 头部'],
    ['The signer must leave out the header crit.', '签发方不能使用头部 crit。'],
  ],
  jwt_malformed: [
    ['Malformed JWT', 'JWT 格式错误'],
    [
      'The token is neither the stored token nor a well-formed JWT.',
      '该令牌既不是已保存的令牌，也不是格式正确的 JWT。',
    ],
  ],
  jwt_too_large: [
    ['JWT is too large', 'JWT 过大'],
    ['The token is larger than jwt.token-bytes-max.', '令牌大小超过 jwt.token-bytes-max。'],
  ],
  jwt_login_only: [
    ['JWT is only for the login', 'JWT 仅限登录'],
    [
      'The token has the claim login_only. The app needs another token for the client API.',
      '令牌带有 login_only 声明。应用调用客户端 API 时需要另一个令牌。',
    ],
  ],
  jwt_keys_unavailable: [
    ['JWT keys are unavailable', 'JWT 密钥不可用'],
    [
      'The node must fetch the key set again. If this lasts, check the identity provider.',
      '节点需要重新获取密钥集。如持续出现，请检查身份提供方。',
    ],
  ],
};
